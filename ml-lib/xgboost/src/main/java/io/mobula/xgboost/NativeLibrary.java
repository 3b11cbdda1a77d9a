package io.mobula.xgboost;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.mobula.xgboost.BoostingException.Code;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import ml.dmlc.xgboost4j.java.XGBoostError;
import ml.dmlc.xgboost4j.java.XGBoostJNI;

/** Loads XGBoost's native library, and turns its errors into messages for users. */
final class NativeLibrary {
    private NativeLibrary() {}

    /** Loads the library, unless it is loaded. */
    static void load() {
        try {
            XGBoostJNI.XGBGetLastError();
        } catch (LinkageError e) {
            throw notLoaded(e);
        }
    }

    static BoostingException notLoaded(LinkageError error) {
        Throwable cause = error;
        while (cause.getCause() != null) cause = cause.getCause();
        String reason = String.valueOf(cause.getMessage());
        String remedy = reason.matches("(?s).*(libgomp|libomp|vcomp).*")
                ? "Install OpenMP on every node: the package libgomp1 (Debian, Ubuntu), libgomp (Red Hat) or libomp (Homebrew)"
                : "XGBoost4J has libraries for Linux with glibc and for macOS, on x86_64 and aarch64. It unpacks them"
                        + " into java.io.tmpdir, which must have room and allow programs to run";
        String platform = System.getProperty("os.name") + " " + System.getProperty("os.arch");
        return new BoostingException(
                Code.XGBOOST_NOT_LOADED,
                "XGBoost's native library could not be loaded on " + platform + ": " + reason + ". " + remedy + ".",
                error);
    }

    /** Calls a {@link #function}, and returns its result code. */
    static int call(MethodHandle function, Object... arguments) {
        try {
            return (int) function.invokeWithArguments(arguments);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("A call of XGBoost's C API failed", e);
        }
    }

    /** Throws the error of this thread's last native call, if its result code is not 0. */
    static void check(int result) throws XGBoostError {
        if (result != 0) throw new XGBoostError(XGBoostJNI.XGBGetLastError());
    }

    /** A function of XGBoost's C API for which XGBoost4J has no method. It returns a result code. */
    @SuppressWarnings("restricted")
    static MethodHandle function(String name, MemoryLayout... parameters) {
        load();
        return Linker.nativeLinker()
                .downcallHandle(
                        SymbolLookup.loaderLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
    }

    static BoostingException failure(Code code, String what, XGBoostError error) {
        String reason = reason(error);
        if (reason.contains("bad_alloc") || reason.contains("bad_malloc"))
            return new BoostingException(
                    Code.XGBOOST_TOO_LARGE,
                    "XGBoost could not allocate memory: " + reason + ". " + MemoryNeed.REMEDY + ".",
                    error);
        return new BoostingException(code, what + ": " + reason + ".", error);
    }

    /** XGBoost's message on one line, without its times, source files and native stack. */
    static String reason(XGBoostError error) {
        return String.valueOf(error.getMessage())
                .replaceFirst("(?s)Stack trace:.*", "")
                .replaceAll("\\[\\d\\d:\\d\\d:\\d\\d] \\S+:\\d+: |- \\[\\S+:\\d+\\|[\\d:]+]: ", "")
                .replaceFirst("\\s*Objective candidate:", ". XGBoost has")
                .replaceAll("\\s*Objective candidate:", ",")
                .replaceAll("\\s+", " ")
                .replaceFirst("[. ]+$", "")
                .strip();
    }
}
