package com.jitrace.launcher.archive;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** A jar in the local Maven repository, whose folders and POM say what it is. */
record MavenLibrary(Path repository, Path jar) {
    /** For each of these jars, the one of the repository with the same name and bytes. */
    static List<MavenLibrary> findAll(Path repository, Collection<Path> jars) throws IOException {
        Map<Path, List<Path>> byName;
        try (Stream<Path> all = Files.walk(repository)) {
            byName = all.filter(file -> file.toString().endsWith(".jar"))
                    .collect(Collectors.groupingBy(Path::getFileName));
        }
        Set<Path> found = new TreeSet<>();
        for (Path jar : jars) {
            found.add(same(jar, byName.getOrDefault(jar.getFileName(), List.of())));
        }
        return found.stream().map(jar -> new MavenLibrary(repository, jar)).toList();
    }

    private static Path same(Path jar, List<Path> candidates) throws IOException {
        for (Path candidate : candidates) {
            if (Files.mismatch(jar, candidate) < 0) {
                return candidate;
            }
        }
        throw new IOException(jar + " is not from the Maven repository, so its licence is unknown");
    }

    private Path folder() {
        return repository.relativize(jar.resolveSibling(""));
    }

    String group() {
        return folder().subpath(0, folder().getNameCount() - 2).toString().replace(File.separatorChar, '.');
    }

    String artifact() {
        return folder().getName(folder().getNameCount() - 2).toString();
    }

    String version() {
        return folder().getFileName().toString();
    }

    String purl() {
        return ThirdPartyComponent.mavenPurl(group(), artifact(), version());
    }

    /** As its POM names them, or else the nearest parent that names any. */
    List<String> licenceNames() throws IOException {
        return licenceNames(group(), artifact(), version());
    }

    private List<String> licenceNames(String group, String artifact, String version) throws IOException {
        Path file = repository.resolve(
                Path.of(group.replace('.', '/'), artifact, version, artifact + "-" + version + ".pom"));
        try {
            DocumentBuilderFactory parsers = DocumentBuilderFactory.newInstance();
            parsers.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            Document pom = parsers.newDocumentBuilder().parse(file.toFile());
            XPath path = XPathFactory.newInstance().newXPath();
            List<String> names = new ArrayList<>();
            for (Node name : path.evaluateExpression("/project/licenses/license/name", pom, XPathNodes.class)) {
                names.add(name.getTextContent().strip().replaceAll("\\s+", " "));
            }
            String parent = path.evaluate("/project/parent/artifactId", pom);
            return names.isEmpty() && !parent.isEmpty()
                    ? licenceNames(
                            path.evaluate("/project/parent/groupId", pom),
                            parent,
                            path.evaluate("/project/parent/version", pom))
                    : names;
        } catch (ParserConfigurationException | SAXException | XPathExpressionException e) {
            throw new IOException(file + " cannot be read", e);
        }
    }
}
