package io.mobula.files.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The XML of an answer: a page of a listing, a result or an error.
 *
 * @param objects for each object, its fields by name
 * @param fields the other fields, such as {@code NextContinuationToken} or {@code Code}
 */
record S3Page(List<Map<String, String>> objects, Map<String, String> fields) {
    static S3Page parse(byte[] xml) throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        var page = new S3Page(new ArrayList<>(), new HashMap<>());
        try {
            XMLStreamReader in = factory.createXMLStreamReader(new ByteArrayInputStream(xml));
            Map<String, String> current = page.fields;
            var text = new StringBuilder();
            while (in.hasNext()) {
                in.next();
                if (in.isCharacters()) text.append(in.getText());
                if (!in.hasName()) continue;
                boolean isObject = in.getLocalName().equals("Contents");
                if (in.isEndElement()) current.put(in.getLocalName(), text.toString());
                if (isObject && in.isEndElement()) page.objects.add(current);
                if (isObject) current = in.isStartElement() ? new HashMap<>() : page.fields;
                text.setLength(0);
            }
        } catch (XMLStreamException malformed) {
            throw new IOException("the server's answer is not XML. Check the endpoint", malformed);
        }
        return page;
    }

    String field(String name) {
        return fields.getOrDefault(name, "");
    }

    /** The token for the next page; empty on the last. */
    String nextToken() throws IOException {
        if (!field("IsTruncated").equals("true")) return "";
        if (!field("NextContinuationToken").isEmpty()) return field("NextContinuationToken");
        throw new IOException("the server has sent only a part of the objects. It must support ListObjectsV2");
    }

    /** The key of an object. Not every server encodes keys when it is asked to. */
    String key(Map<String, String> object) {
        String key = object.getOrDefault("Key", "");
        return field("EncodingType").equals("url") ? URLDecoder.decode(key, UTF_8) : key;
    }
}
