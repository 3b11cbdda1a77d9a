package io.mobula.bytecode;

import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.SetUse;
import io.mobula.api.spi.UsedCode;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Computes a {@link SetUse} from the instructions that a {@link ReachedCode} visits. */
final class SetUseFinder {
    private static final Pattern MAKES = Pattern.compile("java/util/((Set|Map)\\.(of|ofEntries|copyOf)"
            + "|stream/Collectors\\.(groupingBy|to(Unmodifiable)?(Set|Map)))\\([^)].*");
    private static final Pattern ITERATES = Pattern.compile("java/util/(((Hash)?(Set|Map)|Collection)"
            + "\\.(iterator|stream|parallelStream|forEach|toArray|keySet|entrySet|values)\\("
            + "|\\w*List\\.(copyOf|addAll|<init>)\\(Ljava/util/Collection;).*"
            + "|java/lang/String\\.join\\(Ljava/lang/CharSequence;Ljava/lang/Iterable;.*");
    private static final Pattern SORTS = Pattern.compile(
            "java/util/(stream/Stream\\.sorted|TreeSet\\.<init>\\(Ljava/util/Collection;|(Collections|\\w*List)\\.sort).*");
    /** The calls that may stand between an iteration and the sorting of its items. */
    private static final Pattern BEFORE_SORT = Pattern.compile(
            "java/util/((Set|Collection)\\.stream|stream/Stream\\.(map|filter)\\(|Comparator\\.|Map\\$Entry\\.comparing).*");

    /** The calls that leave a sorted collection on the stack. */
    private static final Pattern GIVES_SORTED = Pattern.compile(
            "java/util/(TreeSet\\.<init>\\(|(Tree|Sorted|Navigable)Map\\.(keySet|entrySet|values)\\().*");

    private static final Pattern TYPES = Pattern.compile("Ljava/util/((Hash)?(Set|Map)|Collection);");

    private SetUseFinder() {}

    static SetUse read(Class<?> owner, BodyCode code) {
        var calls = new ArrayList<String>();
        var onSorted = new BitSet();
        var statics = new ArrayList<UsedCode.StaticField>();
        var reached = new ReachedCode(ProgramClasses.around(owner), new ReachedCode.Observer() {
            @Override
            public void hashed(List<Instruction> instructions, Set<Integer> jumpTargets) {
                for (int index = 0; index < instructions.size(); index++) {
                    Instruction instruction = instructions.get(index);
                    if (instruction instanceof InvokeInstruction call) {
                        if (index > 0 && !jumpTargets.contains(index) && givesSorted(instructions.get(index - 1)))
                            onSorted.set(calls.size());
                        calls.add(name(call));
                    }
                    if (instruction instanceof FieldInstruction field
                            && field.opcode() == Opcode.GETSTATIC
                            && TYPES.matcher(field.type()).matches())
                        statics.add(new UsedCode.StaticField(
                                field.owner().asInternalName().replace('/', '.'),
                                field.name().stringValue()));
                }
            }
        });
        reached.start(code);
        reached.finish();
        return new SetUse(
                calls.stream().anyMatch(MAKES.asMatchPredicate()),
                (int) IntStream.range(0, calls.size())
                        .filter(i -> !onSorted.get(i) && isUnsortedIteration(calls, i))
                        .count(),
                List.copyOf(statics));
    }

    private static String name(InvokeInstruction call) {
        return call.owner().asInternalName() + "." + call.name() + call.type();
    }

    private static boolean givesSorted(Instruction instruction) {
        return instruction instanceof InvokeInstruction call
                && GIVES_SORTED.matcher(name(call)).matches();
    }

    private static boolean isUnsortedIteration(List<String> calls, int index) {
        if (!ITERATES.matcher(calls.get(index)).matches()) return false;
        int next = index + 1;
        while (next < calls.size() && BEFORE_SORT.matcher(calls.get(next)).matches()) next++;
        return next == calls.size() || !SORTS.matcher(calls.get(next)).matches();
    }
}
