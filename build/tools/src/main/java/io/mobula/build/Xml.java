package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Reads values from a POM. */
final class Xml {
    private Xml() {}

    static String text(Path file, String xpath) throws IOException {
        return evaluate(file, xpath, String.class);
    }

    static List<String> texts(Path file, String xpath) throws IOException {
        var texts = new ArrayList<String>();
        for (Node node : evaluate(file, xpath, XPathNodes.class)) texts.add(node.getTextContent());
        return texts;
    }

    /** The text of each selected element, by its name. */
    static Map<String, String> elements(Path file, String xpath) throws IOException {
        var elements = new LinkedHashMap<String, String>();
        for (Node node : evaluate(file, xpath, XPathNodes.class))
            elements.put(node.getNodeName(), node.getTextContent());
        return elements;
    }

    private static <T> T evaluate(Path file, String xpath, Class<T> type) throws IOException {
        try {
            var document =
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
            return XPathFactory.newInstance().newXPath().evaluateExpression(xpath, document, type);
        } catch (ParserConfigurationException | SAXException | XPathExpressionException failed) {
            throw new IOException("Cannot read " + xpath + " in " + file, failed);
        }
    }
}
