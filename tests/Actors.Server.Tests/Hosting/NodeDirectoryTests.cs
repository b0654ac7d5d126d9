using Actors.Protocol.Node;
using Actors.Server.Hosting;

namespace Actors.Server.Tests;

public sealed class NodeDirectoryTests : IDisposable
{
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("data-");

    public void Dispose() => _data.Delete(recursive: true);

    [Theory]
    [InlineData("lost+found")]
    [InlineData(".snapshot")]
    [InlineData("$RECYCLE.BIN")]
    public void A_fresh_volume_is_empty(string entry)
    {
        _data.CreateSubdirectory(entry);
        Require();
    }

    [Fact]
    public void What_other_programs_leave_behind_is_nothing()
    {
        foreach (var name in new[] { ".DS_Store", "._.DS_Store", "Thumbs.db", "desktop.ini", ".gitkeep" })
            File.WriteAllText(Path.Combine(_data.FullName, name), "");
        _data.CreateSubdirectory("__MACOSX/registers");
        Require();
        File.WriteAllText(Path.Combine(_data.FullName, "photo.jpg"), "");
        Assert.DoesNotContain("__MACOSX", Assert.Throws<StoreException>(Require).Message);
    }

    [Theory]
    [InlineData("._registers")]
    [InlineData("._cluster")]
    public void The_trace_of_a_lost_store_is_refused(string name)
    {
        File.WriteAllText(Path.Combine(_data.FullName, name), "");
        Assert.Contains(name, Assert.Throws<StoreException>(Require).Message);
    }

    [Fact]
    public void What_is_no_nodes_is_refused()
    {
        File.WriteAllText(Path.Combine(_data.FullName, "photo.jpg"), "");
        var refusal = Assert.Throws<StoreException>(Require).Message;
        Assert.Contains("photo.jpg", refusal);
        Assert.Contains("an empty one if the node is new", refusal);
    }

    /// <summary>A process with one node uses the directory for it alone. One with all nodes has a directory for each below it.</summary>
    [Fact]
    public void The_directory_of_all_nodes_is_refused_with_the_one_that_was_meant()
    {
        var node = _data.CreateSubdirectory("n1");
        node.CreateSubdirectory("registers");
        Assert.Contains($"'{node.FullName}' is one", Assert.Throws<StoreException>(Require).Message);
    }

    /// <summary>An application that changes to UseWriteOnce has a store that AddWriteOnce used.</summary>
    [Fact]
    public void A_store_in_the_directory_itself_is_to_be_moved_and_not_to_be_left_out()
    {
        File.WriteAllText(Path.Combine(_data.FullName, "lock"), "");
        _data.CreateSubdirectory("rocksdb");
        _data.CreateSubdirectory("cluster");
        var refusal = Assert.Throws<StoreException>(Require).Message;
        Assert.Contains($"('lock', 'rocksdb') to '{Path.Combine(_data.FullName, "registers")}'", refusal);
        Assert.DoesNotContain("an empty one if", refusal);
    }

    [Fact]
    public void A_node_whose_registers_are_missing_is_not_told_to_begin_anew()
    {
        _data.CreateSubdirectory("lost+found");
        _data.CreateSubdirectory("cluster");
        var refusal = Assert.Throws<StoreException>(Require).Message;
        Assert.Contains("Put it back", refusal);
        Assert.DoesNotContain("an empty one if", refusal);
    }

    [Fact]
    public void What_a_node_has_left_is_its_own()
    {
        _data.CreateSubdirectory("cluster");
        _data.CreateSubdirectory("registers");
        Require();
    }

    private void Require() => NodeDirectory.Require(_data.FullName);
}
