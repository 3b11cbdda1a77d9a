package io.mobula.workflow.file.kind;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shell of this machine judges the rewritten code. */
class CheckedPipesTest {
    private record End(int exitCode, String output) {}

    private static End run(String code) throws IOException, InterruptedException {
        Process shell =
                new ProcessBuilder("sh", "-ec", code).redirectErrorStream(true).start();
        shell.getOutputStream().close();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        return new End(shell.waitFor(), output);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "false | cat",
                "echo a | false | cat",
                "(exit 3) | cat",
                "false | head -5",
                "A=1 false 2>&1 |\n cat",
                "n=\"$(false | wc -l)\"",
                "true \"$(false | wc -l)\"",
                "cat </no/such/file | cat",
                "no-such-program | cat",
                "false | cat && true",
                "false | cat || exit 2",
                "true || true; false | cat",
                "false | cat || false",
                "n=`false | wc -l`",
                "true \"`seq 1 | cat` `false | wc -l # count`\"",
                "false | cat # no set +e here",
                "cat >/dev/null <<E\nset +e\nE\nfalse | cat",
                "die() { exit 2; }; false | cat || die",
                "die() { exit 2; }; n=$(false | cat || die)",
                "if ! false | cat; then exit 2; fi",
                "if false; then :; elif false | cat; then :; else exit 2; fi",
                "f() { false | cat; }; f || true; f",
                "f() { false | cat; echo reached; }; f || exit 2",
                "seq 1 | cat || exit 2; false | cat",
                "false \"$?\" | cat",
                "for a in 1 2; do [ $a = 1 ] && false; done | cat",
                "{ false && true; } | cat",
                "env false grep | cat",
                "for a in 1 2; do false; done | cat",
                "for a in 1 2; do false | cat; done",
                "if true; then false | cat; fi",
                "case a in a|b) false | cat;; esac",
                "f() { false | cat; }; f",
                "{ false; true; } 2>/dev/null | cat",
                "grep a /no/such/file | cat",
                "false <<E | cat\na | b\nE"
            })
    void aFailureInAPipeEndsTheCode(String code) throws Exception {
        String whole = code + "\necho reached";
        assertEquals(0, run(whole).exitCode());
        End checked = run(CheckedPipes.rewrite(whole).orElseThrow());
        assertNotEquals(0, checked.exitCode());
        assertTrue(checked.output().contains("in a pipe") && !checked.output().contains("reached"), checked.output());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "yes | head -1",
                "sh -c 'yes; exit 3' | head -1",
                "sh -c 'yes; exit 3' | cat | grep -q y",
                "seq 200000 | sort | head -1",
                "seq 3|grep 9|wc -l",
                "false | cat || true",
                "n=$(false | wc -l) || echo no; echo $n",
                "if false | cat; then echo yes; else echo no; fi",
                "if yes | grep -q y; then echo yes; fi",
                "! false | false",
                "seq 2 | while read -r n; do echo \"$n|\" | cat; done | cat",
                "seq 2 | cat; echo 'a | b' \"c | d\" e\\|f ${A:-g|h} $((1 | 2)) `echo i | cat` # j | k",
                "cat <<E | cat\na | b it's\nE\ncat <<-'F'\n\tc | d\n\tF\nseq 1 | cat",
                "case b in (a|b) seq 1 | cat;; c | d) seq 2;; esac | cat",
                "a=$(seq 2 | cat | wc -l); echo \"$a $(seq 3 | tail -1) $0 $#\"",
                "seq 2 \\\n | cat >|/dev/null; echo 'a\\nb' | cat",
                "false || sh -c \"echo $?\" | cat",
                "false || cat <<E | cat\n$?\nE",
                "for a in 1 2; do [ $a = 1 ] && echo $a; done | sort",
                "seq 2 | while read -r n; do test $n = 1 && echo $n; done | sort",
                "seq 1 | env A=1 grep 2 | command grep 3 | wc -l",
                "up() { false | grep -q ok; }; if up; then echo up; else echo down; fi",
                "up() { false | grep -q $1; }; n=0; until up ok # wait\ndo n=$((n+1)); [ $n = 1 ] || break; done; echo $n",
                "f() { false | cat; echo $1; return 3; }; false || f $? || echo $?; x=$(f a) || echo $?",
                "if false | cat; then echo yes; exit 2; fi",
                "if ! false | grep -q ok; then echo down; [ 1 = 1 ] || exit 2; fi",
                "false | cat || echo no exit here",
                "n=`false | wc -l` || echo no; echo $n \"`seq 2 | tail -1`\" `seq 1 | cat || exit 2`",
                "seq 2 | cat || exit 2; seq 1 | (cat; exit 3) || exit",
                "if true; then { seq 1 | cat; } fi",
                "trap 'echo bye' EXIT; seq 1 | cat; exit 4",
                "seq 1 | cat & wait; echo done fi | cat"
            })
    void correctCodeDoesTheSameAsBefore(String code) throws Exception {
        assertEquals(run(code), run(CheckedPipes.rewrite(code).orElseThrow()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "false | cat || { echo cleaned; exit 7; }",
                "false | false || { echo cleaned; exit 7; }",
                "n=$(false | cat) || { echo cleaned; exit 7; }",
                "false | cat && echo published || { echo cleaned; exit 7; }",
                "if false | cat # copy\nthen echo published; else echo cleaned; exit 7; fi",
                "for n in 1 2; do false | cat || { [ $n = 1 ] || exit 7; echo cleaned; }; done"
            })
    void aHandlerThatMayExitSeesTheFailure(String code) throws Exception {
        End checked = run(CheckedPipes.rewrite(code).orElseThrow());
        assertEquals(7, checked.exitCode());
        assertTrue(checked.output().contains("cleaned") && !checked.output().contains("published"), checked.output());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a | b 'c", "a | b $(c", "[[ a =~ b|c ]]", "a <(b) | c", "set +e; a | b", "a | b; fi", "a |"})
    void codeThatCouldBeMisreadIsLeftAlone(String code) {
        assertEquals(Optional.empty(), CheckedPipes.rewrite(code));
    }
}
