namespace Actors.Client.Tests;

public sealed class LockCommandTests
{
    private readonly CommandLine _client = new();

    [Fact]
    public async Task A_lock_is_taken_kept_and_given_back()
    {
        Assert.Equal(1, await _client.RunAsync("lock", "show", "job"));
        Assert.Equal("the lock is free\n", _client.Output);
        Assert.Equal(0, await _client.RunAsync("lock", "acquire", "job", "--owner", "anna", "--lease", "5"));
        Assert.Equal("anna holds the lock with token 1 until 2026-03-04 05:06:12.000Z\n", _client.Output);
        Assert.Equal(1, await _client.RunAsync("lock", "acquire", "job", "--owner", "bert"));
        Assert.Contains("anna holds the lock", _client.Error);
        Assert.Equal(0, await _client.RunAsync("lock", "renew", "job", "--token", "1", "--lease", "9"));
        Assert.Equal(0, await _client.RunAsync("lock", "release", "job", "--token", "1"));
        Assert.Equal(1, await _client.RunAsync("lock", "release", "job", "--token", "1"));
        Assert.Equal(0, await _client.RunAsync("lock", "acquire", "job", "--owner", "bert"));
        Assert.Contains("token 2", _client.Output);
        Assert.Equal(2, await _client.RunAsync("lock", "acquire", "job", "--owner", "bert", "--lease", "0"));
        Assert.Equal(2, await _client.RunAsync("lock", "acquire", "job", "--owner", "bert", "--wait", "-1"));
        var (exitCode, json) = await _client.RunJsonAsync("lock", "show", "job");
        Assert.Equal(0, exitCode);
        Assert.Equal("bert", json.GetProperty("owner").GetString());
    }

    [Fact]
    public async Task Two_calls_have_two_owners()
    {
        Assert.Equal(0, await _client.RunAsync("lock", "acquire", "job"));
        Assert.Empty(_client.Error);
        Assert.Equal(1, await _client.RunAsync("lock", "acquire", "job"));
    }

    [Fact]
    public async Task An_owner_that_has_the_lock_already_is_told()
    {
        var (_, first) = await _client.RunJsonAsync("lock", "acquire", "job", "--owner", "host-7");
        Assert.False(first.GetProperty("renewed").GetBoolean());
        var (_, second) = await _client.RunJsonAsync("lock", "acquire", "job", "--owner", "host-7");
        Assert.True(second.GetProperty("renewed").GetBoolean());
        Assert.Equal(0, await _client.RunAsync("lock", "acquire", "job", "--owner", "host-7"));
        Assert.Contains("'host-7' had the lock already", _client.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("acquire", "acquire it again as the same owner (--owner ")]
    [InlineData("acquire --owner anna", "acquire it again as the same owner")]
    [InlineData("renew --token 1", "renew again with the same token")]
    [InlineData("release --token 1", "release it again with the same token")]
    public async Task Without_an_answer_it_says_what_to_do(string command, string advice)
    {
        _client.Registers.Fault = RegisterFaults.NoQuorum;
        Assert.Equal(3, await _client.RunAsync(["lock", .. command.Split(' '), "job"]));
        Assert.StartsWith("no-quorum: ", _client.Error, StringComparison.Ordinal);
        Assert.Contains(advice, _client.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(" id", _client.Error, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Waiting_outlasts_a_holder_that_is_gone()
    {
        _client.Clock = TimeProvider.System;
        // On a slow machine a lease may be over before the answer, and then anna asks for more.
        for (var lease = 1; await _client.RunAsync("lock", "acquire", "job", "--owner", "anna", "--lease", $"{lease}") != 0; lease *= 2)
            ;
        Assert.Equal(0, await _client.RunAsync("lock", "acquire", "job", "--owner", "bert", "--wait", "50"));
        Assert.Contains("bert holds the lock", _client.Output);
    }
}
