namespace Actors.Bench.Storage;

/// <summary>A grain that stores a value.</summary>
internal interface IStoringGrain : IGrainWithIntegerKey
{
    /// <summary>Stores one value.</summary>
    Task StoreAsync(string value);
}

/// <summary>A grain whose state is the value.</summary>
internal interface IStateGrain : IStoringGrain
{
    /// <summary>Stores the values in turn, and deactivates.</summary>
    Task FillAsync(string[] values);

    /// <summary>Stores a text that does not compress.</summary>
    Task StoreRandomAsync(int length, bool deactivates);

    /// <summary>Returns the length of the value, and deactivates.</summary>
    Task<int> MeasureAsync();

    /// <summary>The value that its activation has read.</summary>
    /// <param name="deactivates">Whether the next call activates it again.</param>
    Task<string> ReadAsync(bool deactivates);
}
