package io.mobula.boot;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.mobula.code.JobLoader;
import io.mobula.output.ProcessStreams;
import java.net.URL;
import org.slf4j.Logger;

/**
 * Configures logging for processes without a Logback configuration, because Logback's own default logs everything.
 * Programs log warnings to standard error; processes started by the {@code mobula} command also log Mobula's own
 * information.
 *
 * <p>To use another configuration, set {@code -Dlogback.configurationFile=…}; programs can also have {@code
 * logback.xml} on the class path. The configuration is code, because reading XML would add 80 ms to a node's start.
 */
public final class QuietLog extends ContextAwareBase implements Configurator {
    /** The kind of process, which decides what is logged. */
    enum Kind {
        PROGRAM,
        DAEMON;

        /** Reads the system property that the {@code mobula} command sets. */
        static Kind ofThisProcess() {
            return "daemon".equals(System.getProperty("io.mobula.log")) ? DAEMON : PROGRAM;
        }
    }

    /** Writes log lines as output of the process, even if a task's thread logs them. */
    private static final class OwnLog extends ConsoleAppender<ILoggingEvent> {
        @Override
        protected void subAppend(ILoggingEvent event) {
            ProcessStreams.printForProcess(() -> super.subAppend(event));
        }
    }

    private static boolean isConfiguredByUser(Kind kind) {
        if (System.getProperty("logback.configurationFile") != null) return true;
        if (kind == Kind.DAEMON) return false;
        ClassLoader loader = QuietLog.class.getClassLoader();
        URL file = loader.getResource("logback.xml"); // the loader of a job always has one
        return (file != null && !file.getPath().endsWith("/" + JobLoader.QUIET_LOG))
                || loader.getResource("logback-test.xml") != null;
    }

    @Override
    public ExecutionStatus configure(LoggerContext logging) {
        Kind kind = Kind.ofThisProcess();
        if (isConfiguredByUser(kind)) return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        var layout = new LogLine(kind);
        layout.setContext(logging);
        layout.start();
        var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
        encoder.setContext(logging);
        encoder.setLayout(layout);
        encoder.start();
        var appender = new OwnLog();
        appender.setContext(logging);
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        var root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(System.getProperty("io.mobula.log.level"), Level.WARN));
        root.addAppender(appender);
        // Pekko warns of heartbeats later than two thirds of the allowed pause. With Mobula's settings that would be
        // every heartbeat.
        logging.getLogger("org.apache.pekko.remote.PhiAccrualFailureDetector").setLevel(Level.ERROR);
        // While a node is down, Ratis and Pekko warn of each attempt to reach it, several times a second.
        logging.getLogger("org.apache.ratis.grpc.server.GrpcLogAppender").setLevel(Level.ERROR);
        logging.getLogger("org.apache.pekko.stream.Materializer").setLevel(Level.ERROR);
        if (kind == Kind.DAEMON) logging.getLogger("io.mobula").setLevel(Level.INFO);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }
}
