package io.mobula.workflow.spi;

import io.mobula.api.ActorFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The work with tables that workflows leave to the optional module {@code mobula-data}. */
public interface TableProvider {
    String MISSING =
            "Tables need the data module. Start with `mobula --with data`, or add the dependency io.mobula:mobula-data";

    /**
     * The options and types that a scan has found for CSV files.
     *
     * @param options by the keys of a catalog file
     * @param notes the things that were skipped or assumed
     * @param problem why the files cannot be read without a further option; it names the option
     */
    record CsvFindings(Map<String, Object> options, List<String> notes, Optional<String> problem) {}

    static Optional<TableProvider> find() {
        return Stream.of(Thread.currentThread().getContextClassLoader(), TableProvider.class.getClassLoader())
                .flatMap(loader -> ServiceLoader.load(TableProvider.class, loader).stream())
                .map(ServiceLoader.Provider::get)
                .findFirst();
    }

    /** Reads all files of a pattern. */
    CsvFindings inspect(String pattern);

    /** Runs in the body of a step, and returns the number of rows that it has written. */
    long run(TableStep step);

    /** The same with Python as the step's {@code map}. The factory makes a {@code PythonBatches} for each actor. */
    long run(TableStep step, TableStep.PythonPool pool, ActorFactory<?> model);
}
