namespace Actors.Tool;

/// <summary>The commands as <c>actors --help</c> lists them.</summary>
internal static class CommandOverview
{
    public static readonly CommandGroup[] Groups =
    [
        new(
            "Monitor",
            ("status", "Show the cluster's problems and nodes."),
            ("usage", "Show what uses the disk space."),
            ("support", "Write a diagnostic report.")
        ),
        new(
            "Change the cluster",
            ("add", "Add a node."),
            ("remove", "Remove a node."),
            ("replace", "Rebuild a node that has lost its disk."),
            ("move", "Move a stopped single node's data to a new cluster."),
            ("acceptors", "Set the replication factor: 3 or 5."),
            ("zones", "Assign the nodes to availability zones."),
            ("sync", "Wait until every write has all its replicas."),
            ("format", "Keep rollback possible, or finalize an upgrade.")
        ),
        new(
            "Back up and restore",
            ("backup", "Take, list and verify backups, once or continuously."),
            ("restore", "Restore a backup or a point in time into a new cluster."),
            ("promote", "Turn a restore drill into production."),
            ("recover", "Salvage the surviving stores after a disaster.")
        ),
        new(
            "Read and change data",
            ("state", "List, edit, export, import and revert grain state."),
            ("register", "Read and set write-once registers."),
            ("kv", "Read, change and watch the key-value map."),
            ("log", "Show the latest entries of a log."),
            ("erase", "Remove all states, reminders and subscriptions of grains."),
            ("compact", "Erase deleted state from the nodes' files now.")
        ),
        new(
            "Control background work",
            ("feed", "Control the feeds for change data capture."),
            ("stream", "List, resend and remove dead-lettered events."),
            ("schedule", "List, run, pause and cancel scheduled jobs."),
            ("reminder", "List and remove reminders."),
            ("lock", "Show the holder of a lock."),
            ("leader", "Show the leader of a cluster singleton.")
        ),
        new("Set up", ("certificates", "Create a CA and certificates for mutual TLS."), ("completion", "Print a shell completion script.")),
    ];
}
