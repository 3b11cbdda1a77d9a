package io.mobula.wire.message;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;

/** Writes and reads the values of one declared type. */
interface Form {
    void write(Object value, CodedOutputStream out) throws IOException;

    /** @param depth the number of records around the value */
    Object read(CodedInputStream in, int depth) throws IOException;
}
