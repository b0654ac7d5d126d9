namespace Microsoft.CodeAnalysis;

/// <summary>The compiler hides a type with this attribute from all other assemblies.</summary>
[AttributeUsage(AttributeTargets.All)]
internal sealed class EmbeddedAttribute : Attribute;
