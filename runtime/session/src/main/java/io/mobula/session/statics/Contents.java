package io.mobula.session.statics;

import io.mobula.api.spi.StaticState;
import io.mobula.wire.value.ValueCodec;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.text.DecimalFormat;
import java.text.Format;
import java.text.MessageFormat;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares objects by their contents, and gives the object in a final field the contents of another. */
final class Contents {
    private static final Pattern READ_ONLY = Pattern.compile(
            "java\\.util\\.(ImmutableCollections|Collections\\$(Unmodifiable|Empty|Singleton|Copies)).*");

    private Contents() {}

    static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    /** The instance fields, without those that the class inherits from the JDK. */
    static List<Field> fields(Class<?> type) {
        var fields = new ArrayList<Field>();
        for (Class<?> level = type; level != null && !isOfJdk(level); level = level.getSuperclass())
            for (Field field : level.getDeclaredFields())
                if (!Modifier.isStatic(field.getModifiers())) fields.add(field);
        return fields;
    }

    /** Whether the object is the JDK's or a library's, can change, and shows what its contents are. */
    static boolean canBeReplaced(Object object, OwnClasses own) {
        Class<?> type = object.getClass();
        if (type.isArray()) return true;
        if (!isOfJdk(type)) return isOpenObjectOfLibrary(object, own);
        return switch (object) {
            case Map<?, ?> map when isReadOnly(map) -> haveContents(map.values(), own);
            case List<?> list when isReadOnly(list) -> haveContents(list, own);
            case Map<?, ?> _, Collection<?> _ -> !isReadOnly(object);
            case StringBuilder _, StringBuffer _, Format _, Date _, Calendar _, BitSet _ -> true;
            default -> type.getPackageName().equals("java.util.concurrent.atomic");
        };
    }

    private static boolean isReadOnly(Object collection) {
        return READ_ONLY.matcher(collection.getClass().getName()).matches();
    }

    /** Whether one of the items of a read-only collection can change. */
    private static boolean haveContents(Collection<?> items, OwnClasses own) {
        return items.stream().anyMatch(item -> item != null && (canBeReplaced(item, own) || isMutableOwn(item, own)));
    }

    private static boolean isMutableOwn(Object object, OwnClasses own) {
        return !(object instanceof Enum<?>)
                && own.contains(OwnClasses.internalName(object.getClass()))
                && hasMutableField(object.getClass());
    }

    private static boolean hasMutableField(Class<?> type) {
        return fields(type).stream().anyMatch(field -> !Modifier.isFinal(field.getModifiers()));
    }

    /**
     * Only a serializable class marks its caches as transient. A class that is serialized as another object, such as a
     * logger or a lazy value, has no state of its own to send.
     */
    static boolean isOpenObjectOfLibrary(Object object, OwnClasses own) {
        Class<?> level = object.getClass();
        if (!(object instanceof Serializable) || object instanceof Enum<?> || level.isHidden()) return false;
        if (!StaticState.mayBeSent(level.getName()) || own.contains(OwnClasses.internalName(level))) return false;
        for (; !isOfJdk(level); level = level.getSuperclass())
            for (Method method : level.getDeclaredMethods())
                if (method.getName().equals("writeReplace") || method.getName().equals("readResolve")) return false;
        return object instanceof Map
                || object instanceof Collection
                || (level == Object.class
                        && (hasMutableField(object.getClass()) || LibraryCopy.hasMap(object.getClass())));
    }

    /** Libraries such as Commons Math and Commons RNG have interfaces of their own. */
    static boolean isGenerator(@Nullable Class<?> type) {
        return type != null
                && (type.getName().endsWith("RandomGenerator")
                        || type.getName().endsWith("RandomProvider")
                        || isGenerator(type.getSuperclass())
                        || Arrays.stream(type.getInterfaces()).anyMatch(Contents::isGenerator));
    }

    static String digest(@Nullable Object value, ValueCodec codec) {
        return codec.digest(value, Contents::settings).sha256();
    }

    /** A date format also holds the time of its creation, and the last date that it has seen. */
    static Object settings(Object part) {
        return part instanceof SimpleDateFormat format
                ? List.of(
                        format.toPattern(),
                        format.getTimeZone().getID(),
                        format.isLenient(),
                        format.getDateFormatSymbols().getMonths(),
                        format.getDateFormatSymbols().getWeekdays())
                : part;
    }

    static boolean areEqual(@Nullable Object one, @Nullable Object other, ValueCodec codec) {
        if (one == null || other == null) return one == null && other == null;
        try {
            return digest(one, codec).equals(digest(other, codec));
        } catch (RuntimeException incomparable) {
            return false;
        }
    }

    /**
     * Throws {@link UnsupportedOperationException} if the target cannot take the contents. Bodies may be reading it, so
     * entries that stay are not removed, unless their order counts.
     */
    @SuppressWarnings({"unchecked", "JavaUtilDate"}) // both are the same field's objects
    static void replace(@Nullable Object target, @Nullable Object source, ValueCodec codec) {
        if (target == null || source == null) throw new UnsupportedOperationException("it is null in one process");
        switch (target) {
            case Map<?, ?> map
            when isReadOnly(map) -> {
                var wanted = (Map<?, ?>) source;
                if (!map.keySet().equals(wanted.keySet()))
                    throw new UnsupportedOperationException("it has other keys there");
                map.forEach((key, item) -> replaceIfOther(item, wanted.get(key), codec));
            }
            case List<?> list
            when isReadOnly(list) -> {
                var wanted = (List<?>) source;
                if (list.size() != wanted.size()) throw new UnsupportedOperationException("it has another size there");
                for (int i = 0; i < list.size(); i++) replaceIfOther(list.get(i), wanted.get(i), codec);
            }
            case Map<?, ?> map -> {
                var wanted = (Map<?, ?>) source;
                if (map instanceof LinkedHashMap && !startsWith(wanted.keySet(), map.keySet())) map.clear();
                else map.keySet().retainAll(wanted.keySet());
                ((Map<Object, Object>) map).putAll(wanted);
            }
            case List<?> list
            when list.size() == ((Collection<?>) source).size() -> {
                var wanted = ((Collection<?>) source).iterator();
                ((List<Object>) list).replaceAll(_ -> wanted.next());
            }
            case Collection<?> items -> {
                var wanted = (Collection<?>) source;
                if (!startsWith(wanted, items)) items.clear();
                ((Collection<Object>) items)
                        .addAll(wanted.stream().skip(items.size()).toList());
            }
            case Object array
            when array.getClass().isArray() -> {
                if (Array.getLength(target) != Array.getLength(source))
                    throw new UnsupportedOperationException("its array has another length there");
                System.arraycopy(source, 0, target, 0, Array.getLength(source));
            }
            case AtomicInteger number -> number.set(((AtomicInteger) source).get());
            case AtomicLong number -> number.set(((AtomicLong) source).get());
            case LongAdder number -> number.add(((LongAdder) source).sum() - number.sum());
            case AtomicBoolean flag -> flag.set(((AtomicBoolean) source).get());
            case AtomicReference<?> cell -> ((AtomicReference<Object>) cell).set(((AtomicReference<?>) source).get());
            case StringBuilder text -> text.replace(0, text.length(), source.toString());
            case StringBuffer text -> text.replace(0, text.length(), source.toString());
            case Date date -> date.setTime(((Date) source).getTime());
            case Calendar calendar -> replace(calendar, (Calendar) source);
            case BitSet bits -> {
                bits.and((BitSet) source);
                bits.or((BitSet) source);
            }
            case SimpleDateFormat format -> replace(format, (SimpleDateFormat) source);
            case DecimalFormat format -> replace(format, (DecimalFormat) source);
            case MessageFormat format -> {
                format.setLocale(((MessageFormat) source).getLocale());
                format.applyPattern(((MessageFormat) source).toPattern());
            }
            default -> replaceFields(target, source, codec);
        }
    }

    private static void replaceIfOther(@Nullable Object target, @Nullable Object source, ValueCodec codec) {
        if (!areEqual(target, source, codec)) replace(target, source, codec);
    }

    private static boolean startsWith(Collection<?> whole, Collection<?> start) {
        return whole.stream().limit(start.size()).toList().equals(new ArrayList<>(start));
    }

    private static void replace(Calendar target, Calendar source) {
        target.setTimeZone(source.getTimeZone());
        target.setLenient(source.isLenient());
        target.setFirstDayOfWeek(source.getFirstDayOfWeek());
        target.setMinimalDaysInFirstWeek(source.getMinimalDaysInFirstWeek());
        target.setTimeInMillis(source.getTimeInMillis());
    }

    private static void replace(SimpleDateFormat target, SimpleDateFormat source) {
        target.applyPattern(source.toPattern());
        target.setCalendar(source.getCalendar());
        target.setNumberFormat(source.getNumberFormat());
        target.setDateFormatSymbols(source.getDateFormatSymbols());
        target.set2DigitYearStart(source.get2DigitYearStart());
    }

    private static void replace(DecimalFormat target, DecimalFormat source) {
        target.setDecimalFormatSymbols(source.getDecimalFormatSymbols());
        target.applyPattern(source.toPattern());
        target.setMultiplier(source.getMultiplier());
        target.setGroupingSize(source.getGroupingSize());
        target.setRoundingMode(source.getRoundingMode());
        target.setMaximumIntegerDigits(source.getMaximumIntegerDigits());
        target.setMinimumIntegerDigits(source.getMinimumIntegerDigits());
        target.setParseBigDecimal(source.isParseBigDecimal());
        target.setParseIntegerOnly(source.isParseIntegerOnly());
        target.setStrict(source.isStrict());
    }

    /** Equal parts stay, and so do the transient ones that the copy lacks. */
    private static void replaceFields(Object target, Object source, ValueCodec codec) {
        Class<?> type = target.getClass();
        if (isOfJdk(type) || !type.equals(source.getClass()))
            throw new UnsupportedOperationException("a " + type.getName() + " cannot be changed into it");
        for (Field field : fields(type)) {
            if (!field.trySetAccessible()) throw new UnsupportedOperationException(field + " is closed");
            var here = new Place(field.getName(), target, field);
            Object wanted = new Place(field.getName(), source, field).get();
            boolean isMissing = wanted == null && Modifier.isTransient(field.getModifiers());
            if (!isMissing && !areEqual(here.get(), wanted, codec)) here.assign(wanted);
        }
    }
}
