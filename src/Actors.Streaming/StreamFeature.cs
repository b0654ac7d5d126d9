using System.Globalization;
using Actors.Protocol.Declarations;
using Actors.Server.Sharing;
using Orleans.Configuration;

namespace Actors.Streaming;

/// <summary>What a silo declares of a stream provider, and what counts if silos differ.</summary>
internal static class StreamFeature
{
    public static Feature Of(IServiceProvider services, string name)
    {
        var options = services.GetOptionsByName<WriteOnceStreamOptions>(name);
        var agents = services.GetOptionsByName<StreamPullingAgentOptions>(name);
        var subscriptions = services.GetOptionsByName<StreamPubSubOptions>(name);
        return Feature.Of(
            FeatureKinds.Streams,
            name,
            (nameof(options.Queues), options.Queues),
            (nameof(options.Retention), options.Retention),
            (nameof(options.RetentionBytes), options.RetentionBytes),
            (nameof(options.FailuresMax), options.FailuresMax),
            (nameof(agents.MaxEventDeliveryTime), agents.MaxEventDeliveryTime),
            (nameof(subscriptions.PubSubType), subscriptions.PubSubType)
        );
    }

    /// <summary>The limits that count for a provider: the greatest of all silos that have it. Otherwise one silo's would trim the events of
    /// the others, in the queues that it delivers. While a silo is not known, all is kept.</summary>
    public static WriteOnceStreamOptions LimitsOf(WriteOnceStreamOptions own, SiloView silos, string serviceId, string name)
    {
        var declared = silos.FeaturesOf(serviceId, FeatureKinds.Streams, name).ToList();
        return new()
        {
            Retention = silos.IsComplete ? Greatest(own.Retention, nameof(own.Retention)) : TimeSpan.MaxValue,
            RetentionBytes = silos.IsComplete ? Greatest(own.RetentionBytes, nameof(own.RetentionBytes)) : long.MaxValue,
            FailuresMax = Greatest(own.FailuresMax, nameof(own.FailuresMax)),
        };

        T Greatest<T>(T value, string setting)
            where T : struct, IParsable<T> =>
            declared
                .Select(feature => T.TryParse(feature.ValueOf(setting), CultureInfo.InvariantCulture, out var other) ? other : value)
                .Append(value)
                .Max();
    }
}
