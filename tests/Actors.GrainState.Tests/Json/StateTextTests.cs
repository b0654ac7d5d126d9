using System.Text;
using Actors.GrainState.Json;

namespace Actors.GrainState.Tests;

public sealed class StateTextTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1022)]
    [InlineData(300_000)]
    [InlineData(1_200_000)]
    public void A_text_stays_whole_while_another_is_written_and_if_a_converter_disposes_its_writer(int length)
    {
        var (text, value) = (new StateText(), new string('é', length));
        using (text)
        {
            text.WriteStartArray();
            text.WriteValue(value);
            using var other = new StateText();
            other.WriteValue(new string('x', length));
            Assert.Equal(length + 2, other.ToUtf8().Length);
            text.WriteValue(value);
            text.WriteEndArray();
        }
        Assert.Equal($"[\"{value}\",\"{value}\"]", Encoding.UTF8.GetString(text.ToUtf8()));
    }

    [Theory]
    [InlineData("", "\ud83d\ude00", "\ud83d\ude00")]
    [InlineData("x", "\ud83d\ude00", "\ud83d\ude00")]
    [InlineData("", null, "\\ud83d")]
    public void The_pieces_of_a_large_text_split_no_character(string start, string? character, string written)
    {
        const int Count = 600_000;
        using var text = new StateText();
        text.WriteValue(start + string.Concat(Enumerable.Repeat(character ?? "\ud83d", Count)));
        Assert.Equal($"\"{start}{string.Concat(Enumerable.Repeat(written, Count))}\"", Encoding.UTF8.GetString(text.ToUtf8()));
    }
}
