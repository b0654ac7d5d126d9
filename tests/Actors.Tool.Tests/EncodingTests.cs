using System.Text;

namespace Actors.Tool.Tests;

/// <summary>The tool reads no text by guessing, and on Windows writes JSON that no code page changes.</summary>
public sealed class EncodingTests : DataTests
{
    private const string State = """{"city":"Köln 😀"}""",
        Line = $$"""{"grain":"cart/ada","state":"cart","value":{{State}}}""";

    private static readonly Dictionary<string, Func<string, byte[]>> Unreadable = new()
    {
        ["Windows-1252"] = Encoding.Latin1.GetBytes,
        ["Windows-1252 after the mark of UTF-8"] = text => [.. Encoding.UTF8.Preamble, .. Encoding.Latin1.GetBytes(text)],
        ["UTF-16 without a mark"] = text => Encoding.Unicode.GetBytes(text.Replace("öln 😀", "iel")),
        ["UTF-16BE without a mark"] = Encoding.BigEndianUnicode.GetBytes,
        ["half a pair in UTF-16"] = text => Broken(Encoding.Unicode, text),
        ["half a pair in UTF-16BE"] = text => Broken(Encoding.BigEndianUnicode, text),
        ["no character in UTF-32"] = text => Broken(Encoding.UTF32, text),
        ["UTF-16 that ends within a character"] = text => Encoding.Unicode.GetBytes($"\uFEFF{text}\n")[..^1],
    };

    public static TheoryData<string> Kinds => [.. Unreadable.Keys];

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Other_bytes_get_an_error_that_names_the_file_and_UTF_8(string kind)
    {
        Data.Put("cart/ada", "{}");
        foreach (var (command, text) in new[] { ("import", Line), ("set cart/ada", State), ("set cart/new --state cart", State) })
        {
            await File.WriteAllBytesAsync(PathOf("file"), Tool.Input = Unreadable[kind](text));
            await ExpectAsync(2, $"state {command} {PathOf("file")}", $"'{PathOf("file")}' is not UTF-", "with the encoding UTF-8");
            await ExpectAsync(2, $"state {command} -", "The standard input is not UTF-", "with the encoding UTF-8");
        }
        Assert.Equal(0, Data.Writes);
    }

    [Theory]
    [InlineData("state get cart/Köln")]
    [InlineData("state get cart/Köln --json")]
    [InlineData("state get cart/Köln --plain")]
    [InlineData("state export")]
    [InlineData("state list --json")]
    [InlineData("state clear cart/Köln --json")]
    public async Task JSON_for_a_pipe_of_Windows_has_only_ASCII(string command)
    {
        Data.Put("cart/Köln", State);
        Tool.EscapesJson = true;
        await ExpectAsync(0, command);
        Assert.Contains(@"K\u00f6ln", Tool.Output + Tool.RawText, StringComparison.Ordinal);
        Assert.True(Ascii.IsValid(Tool.Output + Tool.RawText));
    }

    [Fact]
    public async Task Escapes_change_no_stored_byte_and_no_file()
    {
        Data.Put("cart/ada", State);
        Data.Put(FakeData.IdOf("cart/bytes"), [0xF6, 0x80]);
        Tool.EscapesJson = true;
        await ExpectAsync(0, $"state get cart/ada --output {PathOf("file")}");
        Assert.Equal(State, await File.ReadAllTextAsync(PathOf("file")));
        await ExpectAsync(0, "state get cart/bytes");
        Assert.Equal([0xF6, 0x80], Tool.RawOutput.ToArray());
        Assert.Equal(0, await Tool.PipeAsync(["state", "get", "cart/ada"], "state", "set", "cart/ada"));
        Assert.Equal(State, Data.TextOf("cart/ada"));

        // As '>' of Windows PowerShell saves it.
        await ExpectAsync(0, "state export cart/ada");
        var saved = Encoding.Latin1.GetString(Tool.RawOutput.ToArray()).Replace("cart/ada", "cart/bob").ReplaceLineEndings("\r\n");
        Tool.Input = Encoding.Unicode.GetBytes($"\uFEFF{saved}");
        await ExpectAsync(0, "state import --overwrite --bring-back");
        Assert.Equal(State, Data.TextOf("cart/bob"));
    }

    private static byte[] Broken(Encoding encoding, string text) =>
        [
            .. encoding.Preamble,
            .. encoding.GetBytes(text.Split('ö')[0]),
            .. Enumerable.Repeat<byte>(0xD8, encoding.GetByteCount("a")),
            .. encoding.GetBytes(text.Split('ö')[1]),
        ];
}
