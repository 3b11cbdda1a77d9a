package io.mobula.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.workflow.ArtifactStore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class S3AddressesTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "&credentials=software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider"})
    void aStoreKeepsItsAddress(String further) {
        String address = "s3://bucket/folder/?region=eu-central-1&endpoint=https://store.example" + further;
        assertEquals(address, ArtifactStore.at(address).toAddress());
    }

    @ParameterizedTest
    @CsvSource({
        "region=eu-central-1&zone=a, must be like s3://",
        "region, must be like s3://",
        "region=a&region=b, must be like s3://",
        "region=eu/central, must be a name such as",
        "region=a&credentials=java.lang.String, must name an AwsCredentialsProvider"
    })
    void aWrongOptionIsRefused(String options, String problem) {
        String message = assertThrows(IllegalArgumentException.class, () -> ArtifactStore.at("s3://bucket?" + options))
                .getMessage();
        assertTrue(message.contains(problem), message);
    }
}
