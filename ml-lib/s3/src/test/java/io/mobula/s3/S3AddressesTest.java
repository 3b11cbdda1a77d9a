package io.mobula.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.workflow.ArtifactStore;
import org.junit.jupiter.api.Test;

class S3AddressesTest {
    @Test
    void aStoreKeepsItsAddress() {
        String address = "s3://bucket/folder/?region=eu-central-1&endpoint=https://store.example";
        assertEquals(address, ArtifactStore.at(address).toAddress());
    }

    @Test
    void anUnknownOptionIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> ArtifactStore.at("s3://bucket?region=eu-central-1&zone=a"));
    }
}
