package io.mobula.workflow.spi;

import io.mobula.files.Disk;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import io.mobula.workflow.ArtifactStore;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The service of an optional module that serves one kind of URL: {@code mobula-s3} for {@code s3://}. */
public interface StorageModule {
    /** The start of its URLs, such as {@code s3}. */
    String scheme();

    /** It holds the address of the server as this process finds it, and never credentials. */
    FileSystem files();

    /** Implements {@link ArtifactStore#at} for an address of this kind. */
    ArtifactStore store(String address);

    /** The file system of a path or a URL. Fails as {@link #of} does. */
    static FileSystem filesAt(Location location) {
        return location.isUrl() ? of(location).files() : Disk.USUAL;
    }

    /** Failure: {@code IllegalArgumentException} if no module on the class path reads this kind of URL. */
    static StorageModule of(Location url) {
        // The message does not repeat the URL, which might contain a password.
        String scheme = url.scheme();
        return find(url)
                .orElseThrow(() -> new IllegalArgumentException(
                        scheme.equals("s3")
                                ? "An s3:// location needs the S3 module. Start with `mobula --with s3`, or add the dependency io.mobula:mobula-s3"
                                : "Cannot use a location that begins with " + scheme
                                        + "://. Give a path or an s3:// URL"));
    }

    /** Empty if no module on the class path reads this kind of URL. */
    static Optional<StorageModule> find(Location url) {
        return Stream.of(Thread.currentThread().getContextClassLoader(), StorageModule.class.getClassLoader())
                .flatMap(loader -> ServiceLoader.load(StorageModule.class, loader).stream())
                .map(ServiceLoader.Provider::get)
                .filter(module -> module.scheme().equals(url.scheme()))
                .findFirst();
    }
}
