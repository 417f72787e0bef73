package com.jitrace.app.organisation.tenancy;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the rows of one result as records, by the names of their components. */
final class SqlRowToRecordMapper<R extends Record> implements Sql.RowReader<R> {
    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return shapeOf(type);
        }
    };

    private static final Map<Type, Function<String, ?>> IDS = Map.of(
            OrganisationId.class,
            OrganisationId::new,
            PartyId.class,
            PartyId::new,
            ProductId.class,
            ProductId::new,
            BatchRef.class,
            BatchRef::new);

    private record Shape(Constructor<?> constructor, List<Component> components) {}

    /** @param type for an optional component, that of its value */
    private record Component(String name, Type type, boolean optional) {}

    private final Class<R> type;
    private final Shape shape;
    private final List<Integer> columns = new ArrayList<>();

    SqlRowToRecordMapper(Class<R> type) {
        this.type = type;
        this.shape = SHAPES.get(type);
    }

    @Override
    public R read(ResultSet row) throws SQLException {
        if (columns.isEmpty()) {
            List<String> labels = labelsOf(row.getMetaData());
            for (Component component : shape.components()) {
                columns.add(columnOf(component, labels));
            }
        }
        Object[] values = new Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = valueOf(shape.components().get(i), row, columns.get(i));
        }
        try {
            return type.cast(shape.constructor().newInstance(values));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a row is no valid " + type.getSimpleName(), e);
        }
    }

    private static List<String> labelsOf(ResultSetMetaData result) throws SQLException {
        List<String> labels = new ArrayList<>();
        for (int column = 1; column <= result.getColumnCount(); column++) {
            labels.add(result.getColumnLabel(column).replace("_", ""));
        }
        return labels;
    }

    private int columnOf(Component component, List<String> labels) {
        for (int column = 1; column <= labels.size(); column++) {
            if (labels.get(column - 1).equalsIgnoreCase(component.name())) {
                return column;
            }
        }
        throw mismatch(component, "has no column: name one with AS");
    }

    private Object valueOf(Component component, ResultSet row, int column) throws SQLException {
        Object value = nullableValueOf(component, row, column);
        Optional<Object> present = row.wasNull() ? Optional.empty() : Optional.ofNullable(value);
        return component.optional()
                ? present
                : present.orElseThrow(() -> mismatch(component, "is NULL: make it an Optional, or use COALESCE"));
    }

    private @Nullable Object nullableValueOf(Component component, ResultSet row, int column) throws SQLException {
        return switch (component.type().getTypeName()) {
            case "java.lang.String" -> row.getString(column);
            case "long", "java.lang.Long" -> row.getLong(column);
            case "int", "java.lang.Integer" -> row.getInt(column);
            case "double", "java.lang.Double" -> row.getDouble(column);
            case "boolean", "java.lang.Boolean" -> row.getBoolean(column);
            case "byte[]" -> row.getBytes(column);
            default -> {
                String text = row.getString(column);
                yield text == null ? null : parse(component, text);
            }
        };
    }

    private Object parse(Component component, String text) {
        Function<String, ?> id = IDS.get(component.type());
        if (id != null) {
            return id.apply(text);
        }
        if (component.type() instanceof Class<?> constants && constants.isEnum()) {
            return Arrays.stream(constants.getEnumConstants())
                    .filter(constant -> ((Enum<?>) constant).name().equalsIgnoreCase(text))
                    .findFirst()
                    .orElseThrow(() -> mismatch(component, "has no constant " + text));
        }
        throw mismatch(component, "has a type that no column can fill: use a RowReader");
    }

    private IllegalStateException mismatch(Component component, String problem) {
        return new IllegalStateException(type.getSimpleName() + "." + component.name() + " " + problem);
    }

    private static Shape shapeOf(Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return new Shape(
                    constructor,
                    components.stream().map(SqlRowToRecordMapper::componentOf).toList());
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type + " has no canonical constructor", e);
        }
    }

    private static Component componentOf(RecordComponent component) {
        return component.getType() == Optional.class && component.getGenericType() instanceof ParameterizedType generic
                ? new Component(component.getName(), generic.getActualTypeArguments()[0], true)
                : new Component(component.getName(), component.getType(), false);
    }
}
