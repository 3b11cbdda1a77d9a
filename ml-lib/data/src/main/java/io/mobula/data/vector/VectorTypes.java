package io.mobula.data.vector;

import io.mobula.data.TableException;
import io.mobula.data.arrow.ArrowType;
import java.util.List;
import org.apache.arrow.vector.types.DateUnit;
import org.apache.arrow.vector.types.FloatingPointPrecision;
import org.apache.arrow.vector.types.IntervalUnit;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.pojo.ArrowType.Binary;
import org.apache.arrow.vector.types.pojo.ArrowType.Bool;
import org.apache.arrow.vector.types.pojo.ArrowType.Date;
import org.apache.arrow.vector.types.pojo.ArrowType.Decimal;
import org.apache.arrow.vector.types.pojo.ArrowType.FixedSizeList;
import org.apache.arrow.vector.types.pojo.ArrowType.FloatingPoint;
import org.apache.arrow.vector.types.pojo.ArrowType.Int;
import org.apache.arrow.vector.types.pojo.ArrowType.Interval;
import org.apache.arrow.vector.types.pojo.ArrowType.Struct;
import org.apache.arrow.vector.types.pojo.ArrowType.Time;
import org.apache.arrow.vector.types.pojo.ArrowType.Timestamp;
import org.apache.arrow.vector.types.pojo.ArrowType.Utf8;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.apache.arrow.vector.types.pojo.Schema;

/** Translates the types of Arrow's C interface to those of Arrow Java. */
public final class VectorTypes {
    private static final long NULLABLE = 2;

    private VectorTypes() {}

    /**
     * Failure: {@code TABLE_BAD_COLUMN} if the vector of a column would lose a part of its values.
     *
     * @param lossless the columns with DuckDB's extension types
     */
    public static void check(List<ArrowType> lossless) {
        for (ArrowType column : lossless) {
            if (!hasVector(column))
                throw new TableException(
                        TableException.Code.TABLE_BAD_COLUMN,
                        "Arrow has no vector for the type of the column " + column.name()
                                + ". Use another type, such as VARCHAR, or drop the column.");
        }
    }

    private static boolean hasVector(ArrowType type) {
        return type.dictionary() == null
                && !type.format().startsWith("+u")
                && !type.isExtension("arrow.opaque")
                && !type.isExtension("arrow.parquet.variant")
                && type.children().stream().allMatch(VectorTypes::hasVector);
    }

    static Schema schema(List<ArrowType> columns) {
        return new Schema(fields(columns));
    }

    private static List<Field> fields(List<ArrowType> types) {
        return types.stream()
                .map(type -> new Field(
                        type.name(),
                        new FieldType((type.flags() & NULLABLE) != 0, type(type), null),
                        fields(type.children())))
                .toList();
    }

    private static org.apache.arrow.vector.types.pojo.ArrowType type(ArrowType type) {
        String format = type.format();
        String parameters = format.substring(format.indexOf(':') + 1);
        return switch (format.split(":", -1)[0]) {
            case "b" -> Bool.INSTANCE;
            case "c", "C" -> new Int(Byte.SIZE, format.equals("c"));
            case "s", "S" -> new Int(Short.SIZE, format.equals("s"));
            case "i", "I" -> new Int(Integer.SIZE, format.equals("i"));
            case "l", "L" -> new Int(Long.SIZE, format.equals("l"));
            case "f" -> new FloatingPoint(FloatingPointPrecision.SINGLE);
            case "g" -> new FloatingPoint(FloatingPointPrecision.DOUBLE);
            case "d" -> decimal(parameters.split(",", -1));
            case "u" -> Utf8.INSTANCE;
            case "z" -> Binary.INSTANCE;
            case "tdD" -> new Date(DateUnit.DAY);
            case "ttu", "ttn" -> new Time(unit(format), Long.SIZE);
            case "tss", "tsm", "tsu", "tsn" -> new Timestamp(unit(format), parameters.isEmpty() ? null : parameters);
            case "tin" -> new Interval(IntervalUnit.MONTH_DAY_NANO);
            case "+s" -> Struct.INSTANCE;
            case "+l" -> org.apache.arrow.vector.types.pojo.ArrowType.List.INSTANCE;
            case "+w" -> new FixedSizeList(type.listWidth());
            case "+m" -> new org.apache.arrow.vector.types.pojo.ArrowType.Map(false);
            default ->
                throw new TableException(
                        TableException.Code.TABLE_BAD_COLUMN,
                        "Mobula knows no vector for Arrow's format " + format + " of " + type.name()
                                + ". Use another type, or drop the column.");
        };
    }

    private static Decimal decimal(String[] digits) {
        return new Decimal(Integer.parseInt(digits[0]), Integer.parseInt(digits[1]), 2 * Long.SIZE);
    }

    private static TimeUnit unit(String format) {
        return switch (format.charAt(2)) {
            case 's' -> TimeUnit.SECOND;
            case 'm' -> TimeUnit.MILLISECOND;
            case 'u' -> TimeUnit.MICROSECOND;
            default -> TimeUnit.NANOSECOND;
        };
    }
}
