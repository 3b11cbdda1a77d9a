package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One key in the schema of a {@link StepKind}. It is required unless it is made {@link #optional}. Thread safety: immutable. */
public final class StepSetting {
    private static final Pattern KEY = Pattern.compile("[a-z][a-z0-9-]{0,99}");

    /** The form of a value. It decides which method of {@link StepValues} reads it. */
    public enum Type {
        TEXT,
        /** One text, or a list of them. */
        TEXTS,
        INTEGER,
        NUMBER,
        BOOLEAN,
        LIST,
        OBJECT,
        ANY,
        /** The name of a secret, read as a text. It is always fixed, and {@code apply} warns if the secret is missing. */
        SECRET,
        /** Fixed texts that something executes. Each can be a file beside the workflow, as in <code>{file: a.sql}</code>. */
        CODE,
        /** Further settings. */
        GROUP,
        /** A text, a number, a boolean or null. */
        SCALAR,
        /** A time such as {@code 1h30m}. It is always {@linkplain StepSetting#literal literal}. */
        DURATION,
        /** A size such as {@code 512MiB}, read as an integer of bytes. It is always {@linkplain StepSetting#literal literal}. */
        SIZE
    }

    /**
     * The rules that tie a key to its neighbours in a group.
     *
     * @param replaced the keys that cannot be given together with this one
     * @param isOffered whether messages and editors suggest the key
     */
    record Presence(boolean isRequired, List<String> replaced, List<String> needed, boolean isOffered) {}

    final String key;
    final String description;
    final SettingForm form;
    final Presence presence;
    final boolean isFixed;
    final Optional<String> example;

    private StepSetting(String key, String description, SettingForm form) {
        if (!KEY.matcher(key).matches())
            throw new IllegalArgumentException(quote(key) + " cannot be a key. Use small letters, digits and '-'");
        this.key = key;
        this.description = description;
        this.form = form;
        this.presence = new Presence(true, List.of(), List.of(), true);
        this.isFixed = false;
        this.example = Optional.empty();
    }

    private StepSetting(
            StepSetting named, SettingForm form, Presence presence, boolean isFixed, Optional<String> example) {
        this.key = named.key;
        this.description = named.description;
        this.form = form;
        this.presence = presence;
        this.isFixed = isFixed;
        this.example = example;
    }

    /** @param description the text that editors show */
    public static StepSetting of(String key, Type type, String description) {
        if (type == Type.GROUP) return group(key, description);
        return new StepSetting(
                key, description, new SettingForm.Value(type, type == Type.DURATION || type == Type.SIZE));
    }

    /** A {@linkplain #literal literal} text that is one of these words. */
    public static StepSetting choice(String key, List<String> words, String description) {
        if (words.isEmpty()) throw new IllegalArgumentException("The choice " + key + " needs at least one word");
        return new StepSetting(key, description, new SettingForm.Choice(List.copyOf(words)));
    }

    /** A key with further settings below it. */
    public static StepSetting group(String key, String description, StepSetting... parts) {
        var group = new SettingForm.Group(List.of(parts), List.of());
        if (parts.length == 0 || Set.copyOf(group.keys()).size() < parts.length)
            throw new IllegalArgumentException(
                    "The group " + key + " needs settings with different keys. Pass them to StepSetting.group");
        for (StepSetting part : parts) {
            group.checkHas(part.presence.replaced);
            group.checkHas(part.presence.needed);
        }
        return new StepSetting(key, description, group);
    }

    public StepSetting optional() {
        return with(new Presence(false, presence.replaced, presence.needed, presence.isOffered));
    }

    /** The value must not depend on the run. Use it for a server that gets secrets, so that no input can choose that server. */
    public StepSetting fixed() {
        return new StepSetting(this, form, presence, true, example);
    }

    /** The file must write the value out, without any expression. For a text, an integer, a number or a boolean. */
    public StepSetting literal() {
        if (form instanceof SettingForm.Value(Type type, var _)
                && List.of(Type.TEXT, Type.INTEGER, Type.NUMBER, Type.BOOLEAN, Type.DURATION, Type.SIZE)
                        .contains(type)) return with(new SettingForm.Value(type, true));
        throw new IllegalArgumentException(key + " cannot be literal, because it is no single value. Use fixed()");
    }

    /** A value in YAML, such as <code>{asha: 9}</code>. Editors offer it, and messages about a wrong form show it. */
    public StepSetting example(String yaml) {
        return new StepSetting(this, form, presence, isFixed, Optional.of(yaml));
    }

    /** This key is optional, and excludes another key of its group. If it is given, the other one is not required. */
    public StepSetting insteadOf(String other) {
        return with(new Presence(false, plus(presence.replaced, other), presence.needed, presence.isOffered));
    }

    /** Like {@link #insteadOf}, for a key that was renamed. Files may still have it, but no message suggests it. */
    public StepSetting renamedTo(String other) {
        return with(new Presence(false, plus(presence.replaced, other), presence.needed, false));
    }

    /** This key is optional, and allowed only together with another key of its group. */
    public StepSetting needs(String other) {
        return with(new Presence(false, presence.replaced, plus(presence.needed, other), presence.isOffered));
    }

    /** This group needs exactly one of these keys, also if their settings are not marked as optional. */
    public StepSetting oneOf(String... keys) {
        if (!(form instanceof SettingForm.Group group) || !group.oneOf().isEmpty())
            throw new IllegalArgumentException("Call oneOf once, on the result of StepSetting.group: " + key);
        group.checkHas(List.of(keys));
        return with(new SettingForm.Group(group.parts(), List.of(keys)));
    }

    /** A list of values of this form. A single value counts as a list of one. */
    public StepSetting list() {
        return new StepSetting(this, new SettingForm.ListOf(this), presence, isFixed, Optional.empty());
    }

    /** Keys that the file's author chooses, each with a value of this form. */
    public StepSetting map() {
        return new StepSetting(this, new SettingForm.MapOf(this), presence, isFixed, Optional.empty());
    }

    /** The file may give a value of this type in place of the keys of this group or map. */
    public StepSetting or(Type type) {
        if (!(form instanceof SettingForm.Group || form instanceof SettingForm.MapOf))
            throw new IllegalArgumentException(key + " can have a second form only if it is a group or a map");
        return with(new SettingForm.Either(this, of(key, type, description)));
    }

    private StepSetting with(SettingForm other) {
        return new StepSetting(this, other, presence, isFixed, example);
    }

    private StepSetting with(Presence other) {
        return new StepSetting(this, form, other, isFixed, example);
    }

    private static List<String> plus(List<String> keys, String key) {
        return Stream.concat(keys.stream(), Stream.of(key)).toList();
    }
}
