package io.mobula.trigger.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import io.mobula.trigger.files.S3Access;

/** The stored form of the access to a bucket. */
record StoredS3Access(
        @Field(1) String region,
        @Field(2) String endpoint,
        @Field(3) String keyIdSecret,
        @Field(4) String keySecret) implements StandIn<S3Access> {
    static StoredS3Access of(S3Access access) {
        return new StoredS3Access(access.region(), access.endpoint(), access.keyIdSecret(), access.keySecret());
    }

    @Override
    public S3Access original() {
        return new S3Access(region, endpoint, keyIdSecret, keySecret);
    }
}
