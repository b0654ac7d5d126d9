namespace Actors.Silo.Tests;

/// <summary>
/// Tests that kill nodes of one cluster, one test at a time. Each asks for the whole cluster first. They wait most of their time, so
/// <c>tests/slow</c> runs them.
/// </summary>
[CollectionDefinition(Name)]
public sealed class ProcessClusterCollection : ICollectionFixture<ProcessCluster>
{
    public const string Name = "process cluster";
}
