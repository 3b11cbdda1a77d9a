package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.xml.sax.SAXException;

/** Reads one value from a POM or from a report of Maven. */
final class Xml {
    private Xml() {}

    static String text(Path file, String xpath) throws IOException {
        try {
            var document =
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
            return XPathFactory.newInstance().newXPath().evaluate(xpath, document);
        } catch (ParserConfigurationException | SAXException | XPathExpressionException failed) {
            throw new IOException("Cannot read " + xpath + " in " + file, failed);
        }
    }
}
