package io.mobula.notification.lineage.exec;

import tools.jackson.databind.node.ObjectNode;

/** The standard facets that events have. Source: the JSON schemas of OpenLineage, in the versions below. */
enum Facets {
    PARENT("parent", "1-2-0", "ParentRunFacet"),
    NOMINAL_TIME("nominalTime", "1-0-1", "NominalTimeRunFacet"),
    ERROR("errorMessage", "1-0-1", "ErrorMessageRunFacet"),
    TAGS("tags", "1-0-0", "TagsRunFacet"),
    JOB_TYPE("jobType", "2-0-4", "JobTypeJobFacet"),
    VERSION("version", "1-0-1", "DatasetVersionDatasetFacet"),
    SCHEMA("schema", "1-2-0", "SchemaDatasetFacet"),
    SYMLINKS("symlinks", "1-0-1", "SymlinksDatasetFacet"),
    STORAGE("storage", "1-0-1", "StorageDatasetFacet"),
    STATISTICS("outputStatistics", "1-0-2", "OutputStatisticsOutputDatasetFacet");

    static final String PRODUCER = "pkg:maven/io.mobula/mobula-ml";

    private final String key;
    private final String schema;

    Facets(String key, String version, String type) {
        this.key = key;
        this.schema = "https://openlineage.io/spec/facets/%s/%s.json#/$defs/%2$s".formatted(version, type);
    }

    /** Adds this facet to the {@code facets} of a run, a job or a dataset, and returns it. */
    ObjectNode addTo(ObjectNode owner) {
        return addTo(owner, "facets");
    }

    ObjectNode addTo(ObjectNode owner, String group) {
        return owner.withObjectProperty(group)
                .putObject(key)
                .put("_producer", PRODUCER)
                .put("_schemaURL", schema);
    }
}
