package io.mobula.run.asset;

import io.mobula.run.record.Field;

/**
 * Says how a version of an asset with partitions by file was made.
 *
 * @param source the asset with the input files
 * @param input the id of the snapshot of that asset
 * @param ledger the id of the index that lists the outputs of each input file, in the store of the version
 * @param recipe the digest of the code, the settings and the other inputs; empty if no output may be reused
 */
public record StoredFileState(
        @Field(1) String source,
        @Field(2) String input,
        @Field(3) String ledger,
        @Field(4) String recipe,
        @Field(5) String glob) {}
