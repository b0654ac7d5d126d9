using System.CommandLine;
using Actors.ClusterClient.Tls;
using Actors.Operations;
using Actors.Settings;

namespace Actors.Tool;

internal static class CertificatesCommand
{
    private const int AuthorityDays = 3650,
        OtherDays = 365;

    public static Command Create(Runner runner, OperatorProgram program) =>
        new ToolCommand(
            "certificates",
            "Create a certificate authority (CA), and certificates for mutual TLS between nodes, clients and operators.",
            $"{program.Prefix}certificates init",
            $"{program.Prefix}certificates node n1 --host 10.0.0.1",
            $"{program.Prefix}certificates operator ada",
            $"{program.Prefix}certificates orleans-client web",
            $"{program.Prefix}certificates client shop"
        )
        {
            Init(runner, program),
            Node(runner, program),
            Operator(runner, program),
            OrleansClient(runner, program),
            Client(runner, program),
        };

    private static ToolCommand Init(Runner runner, OperatorProgram program)
    {
        var id = new Option<string>("--id")
        {
            Description =
                "The id of the cluster: ClusterOptions.ClusterId. The default is for the demo server and for applications that set no id.",
            HelpName = "ID",
            DefaultValueFactory = _ => CertificateAuthority.Demo,
        };
        var (directory, days) = (Directory(), Days(AuthorityDays));
        var command = new ToolCommand(
            "init",
            "Create the CA of one cluster: ca.pem, which every process needs, and ca.key. The holder of ca.key can join the cluster as "
                + "any node: keep it away from the nodes.",
            $"{program.Prefix}certificates init",
            $"{program.Prefix}certificates init --id shop --directory ~/shop-certificates"
        )
        {
            id,
            directory,
            days,
        };
        runner.Handle(command, (parsed, _) =>
        {
            var folder = new CertificateFolder(parsed.GetRequiredValue(directory), program.CommandOf("certificates init"));
            var authority = CertificateAuthority.Create(
                parsed.GetRequiredValue(id),
                runner.Time.GetUtcNow(),
                TimeSpan.FromDays(parsed.GetValue(days))
            );
            folder.Write(authority);
            var answer = Answer.Line(
                ExitCode.Done,
                new { Authority = folder.AuthorityFile, ValidUntil = authority.Certificate.NotAfter.ToUniversalTime() },
                $"{folder.AuthorityFile} is the authority of cluster '{authority.Cluster}' until "
                    + $"{authority.Certificate.NotAfter:yyyy-MM-dd}."
            );
            return Task.FromResult(
                LiteralPath.Problem(directory.Name, parsed.GetValue(directory)) is { } problem
                    ? answer.Noting($"warning: {problem}")
                    : answer
            );
        });
        return command;
    }

    private static ToolCommand Node(Runner runner, OperatorProgram program)
    {
        var hosts = new Option<string[]>("--host")
        {
            Description = "A host name or IP address at which the node serves HTTPS, besides localhost. May be repeated.",
            HelpName = "HOST",
            DefaultValueFactory = _ => [],
        };
        return Issue(
            runner,
            program,
            ClusterRole.Node,
            hosts,
            "node",
            "Issue the certificate of a node, signed by the directory's CA. It is valid for one node name.",
            $"{program.Prefix}certificates node n1",
            $"{program.Prefix}certificates node n1 --host 10.0.0.1 --host n1.example.com --days 90"
        );
    }

    private static ToolCommand Operator(Runner runner, OperatorProgram program) =>
        Issue(
            runner,
            program,
            ClusterRole.Operator,
            null,
            "operator",
            "Issue the certificate of an operator, signed by the directory's CA. Its holder can run all these commands, but cannot act "
                + "as a node or client.",
            $"{program.Prefix}certificates operator ada"
        );

    private static ToolCommand OrleansClient(Runner runner, OperatorProgram program) =>
        Issue(
            runner,
            program,
            ClusterRole.OrleansClient,
            null,
            "orleans-client",
            "Issue the certificate of an Orleans client, signed by the directory's CA. Its holder can harm the cluster as a node can.",
            $"{program.Prefix}certificates orleans-client web"
        );

    private static ToolCommand Client(Runner runner, OperatorProgram program) =>
        Issue(
            runner,
            program,
            ClusterRole.Client,
            null,
            "client",
            "Issue the certificate of an HTTPS client, signed by the directory's CA.",
            $"{program.Prefix}certificates client shop"
        );

    private static ToolCommand Issue(
        Runner runner,
        OperatorProgram program,
        ClusterRole role,
        Option<string[]>? hosts,
        string name,
        string description,
        params string[] examples
    )
    {
        var who = new Argument<string>("NAME")
        {
            Description = "The holder's name: 1 to 64 letters, digits, '-', '_' or '.'.",
            CustomParser = Parsers.CertifiedName,
        };
        var (directory, days) = (Directory(), Days(OtherDays));
        var command = new ToolCommand(name, description, examples) { who, directory, days };
        if (hosts is not null)
            command.Add(hosts);
        runner.Handle(command, (parsed, _) =>
        {
            var folder = new CertificateFolder(parsed.GetRequiredValue(directory), program.CommandOf("certificates init"));
            var named = new CertifiedName(role, parsed.GetRequiredValue(who));
            var (authority, now) = (folder.ReadAuthority(), runner.Time.GetUtcNow());
            var end = CertificateEnd.OfAuthorities([authority.Certificate], folder.AuthorityFile, now).FirstOrDefault();
            var advice =
                $"{end?.Detail} No certificate lasts longer. To make a new authority: "
                + program.CommandOf("certificates init --directory DIR");
            if (authority.Certificate.NotAfter <= now)
                throw new UsageException(advice);
            using var certificate = authority.Issue(
                named,
                hosts is null ? [] : ["localhost", "127.0.0.1", "::1", .. parsed.GetRequiredValue(hosts)],
                now,
                TimeSpan.FromDays(parsed.GetValue(days))
            );
            folder.Write(named.Name, certificate);
            var (file, key) = (folder.CertificateOf(named.Name), folder.KeyOf(named.Name));
            var answer = Answer.Line(
                ExitCode.Done,
                new
                {
                    Certificate = file,
                    Key = key,
                    ValidUntil = certificate.NotAfter.ToUniversalTime(),
                },
                $"{file} belongs to {named} until {certificate.NotAfter:yyyy-MM-dd}. Use it with "
                    + ShellText.Join("--tls-ca", folder.AuthorityFile, "--tls-cert", file, "--tls-key", key)
            );
            return Task.FromResult(end is null ? answer : answer.Noting(advice));
        });
        return command;
    }

    private static Option<string> Directory() =>
        new("--directory")
        {
            Description = "The directory of the certificates. If it is created, only its owner has access.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "certificates",
        };

    private static Option<int> Days(int days) =>
        new("--days")
        {
            Description = "Validity of the certificate, in days.",
            HelpName = "DAYS",
            DefaultValueFactory = _ => days,
            CustomParser = result => Parsers.Count(result, AuthorityDays),
        };
}
