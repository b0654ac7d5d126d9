using System.Collections;
using System.Data;

namespace Actors.GrainState.Json;

/// <summary>Json.NET stores only the rows of a table, and guesses its columns from them: an <c>int</c> becomes a <c>long</c>, a
/// <c>decimal</c> a <c>double</c>, and a table without rows has none.</summary>
internal static class DataTables
{
    /// <summary>Whether both are tables or sets of tables, and differ in a column, a key or a cell.</summary>
    public static bool Differ(object written, object read) =>
        !StructuralComparisons.StructuralEqualityComparer.Equals(ContentOf(written), ContentOf(read));

    private static object[]? ContentOf(object value) =>
        value switch
        {
            DataSet set => [set.Relations.Count, .. set.Tables.Cast<DataTable>().Select(table => ContentOf(table)!)],
            DataTable table =>
            [
                table.Constraints.Count,
                .. table.Columns.Cast<DataColumn>().Select(Describe),
                .. table.Rows.Cast<DataRow>().Select(row => row.ItemArray),
            ],
            _ => null,
        };

    private static object Describe(DataColumn column) =>
        (column.ColumnName, column.DataType, column.AllowDBNull, column.AutoIncrement, column.DefaultValue, column.Expression);
}
