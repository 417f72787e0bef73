package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.trace.Relations;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CommissionStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.rules.OutsideData;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The example vehicles of Eclipse Tractus-X (item relationship service), if they are beside the checkout: every asset becomes an item, a batch in
 * several assets becomes a counted lot, and every relation is projected and then queried in both directions. In the example some assemblies are in
 * several others, which the ledger would refuse, so the test begins at the projection.
 */
@Tag("deep-databases")
class CatenaVehiclesIT {
    private static final Path DATA = OutsideData.path(
                    "conformance/eclipse-tractusx+item-relationship-service/local/testing/testdata")
            .resolve("smallTestdata.json");
    private static final String CONTAINER = "https://catenax.io/schema/TestDataContainer/1.0.0";
    private static final String RELATION = "AssemblyPartRelationship";
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final OrganisationId ORGANISATION =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final String MAKER = "b".repeat(32);
    private static final String PRODUCT = "e".repeat(32);
    private static final String REF = "7F3KQ";
    private static final String HASH = "1".repeat(64);
    private static final ChainVisibility SLICE =
            new ChainVisibility(Set.of(new PartyId(MAKER)), Set.of(new PartyId(MAKER)), Set.of());

    private final List<CertifiedBlock> chain = new ArrayList<>();
    private final Map<String, Integer> items = new LinkedHashMap<>();
    private final Map<String, String> lots = new LinkedHashMap<>();
    private final Map<String, Set<String>> children = new LinkedHashMap<>();
    private long leaves;

    @Test
    void everyRelationIsFoundFromBothEnds() throws IOException {
        OutsideData.require(DATA);
        read();
        ReadModelQueries readModelQueries = APPLICATION.the(ReadModelQueries.class);
        build();
        chain.forEach(block -> DATABASES.inTransaction(ORGANISATION, () -> {
            APPLICATION
                    .the(BlockProjector.Factory.class)
                    .create(readModelQueries, SLICE, BlockEntrySlice.whole(block), new SaleTimes(Map.of()))
                    .write();
            return true;
        }));
        Relations relations = new Relations(DATABASES, new OwnedByOne(DATABASES, ORGANISATION));
        int back = 0;
        int forward = 0;
        for (Map.Entry<String, Set<String>> one : children.entrySet()) {
            int parent = index(one.getKey());
            assertThat(relations.parts(REF, parent)).as(one.getKey()).isEqualTo(names(one.getValue()));
            back += one.getValue().size();
            for (String child : one.getValue()) {
                if (items.containsKey(child)) {
                    assertThat(relations.uses(REF, index(child))).as(child).isEqualTo(names(parents(child)));
                } else {
                    assertThat(relations.holders(ORGANISATION, lots.getOrDefault(child, "")))
                            .as(child)
                            .contains(REF + "/" + parent);
                }
                forward++;
            }
        }
        int whole = 0;
        for (String root : roots()) {
            Set<String> reached = relations.everythingIn(REF, index(root));
            assertThat(reached).as(root).isEqualTo(names(closure(root)));
            whole += reached.size();
        }
        int expected = children.values().stream().mapToInt(Set::size).sum();
        assertThat(back).isEqualTo(expected).isEqualTo(forward).isPositive();
        long several =
                items.keySet().stream().filter(item -> parents(item).size() > 1).count();
        System.out.println("example vehicles: " + items.size() + " items and " + lots.size() + " counted lots; " + back
                + " relations found back and " + forward + " forward, 0 differences; " + roots().size()
                + " finished items with " + whole + " parts at all depths; "
                + several + " items stand in several others in the example, which the chain would refuse");
    }

    private void read() throws IOException {
        JsonObject all;
        try (JsonReader reader = Json.createReader(Files.newBufferedReader(DATA))) {
            all = reader.readObject();
        }
        Map<String, Integer> parents = new TreeMap<>();
        for (JsonObject asset : all.getJsonArray(CONTAINER).getValuesAs(JsonObject.class)) {
            for (String aspect : asset.keySet()) {
                if (aspect.endsWith(RELATION)) {
                    for (JsonObject relation : asset.getJsonArray(aspect).getValuesAs(JsonObject.class)) {
                        if (!relation.containsKey("childParts")) {
                            continue;
                        }
                        for (JsonObject child :
                                relation.getJsonArray("childParts").getValuesAs(JsonObject.class)) {
                            String id = child.getString("childCatenaXId");
                            if (children.computeIfAbsent(asset.getString("catenaXId"), key -> new TreeSet<>())
                                    .add(id)) {
                                parents.merge(id, 1, Integer::sum);
                            }
                        }
                    }
                }
            }
        }
        Set<String> names = new TreeSet<>(children.keySet());
        children.values().forEach(names::addAll);
        for (String name : names) {
            if (parents.getOrDefault(name, 0) > 1 && !children.containsKey(name)) {
                lots.put(name, String.format("%032x", lots.size() + 1));
            } else {
                items.put(name, items.size());
            }
        }
    }

    private void build() {
        block(new ProductStatement(PRODUCT, Optional.empty(), Optional.empty(), HASH));
        block(new IssueCodesStatement(REF, MAKER, items.size(), "8".repeat(32), PRODUCT, HASH));
        block(new CommissionStatement(
                EventGoods.items(REF, IndexRanges.of(0, items.size() - 1)), Optional.empty(), EventDetails.none()));
        for (String lot : lots.values()) {
            block(
                    new LotStatement(lot, PRODUCT, Optional.empty()),
                    new CountedPartsStatement(
                            lot,
                            CountedPartsStatement.Flow.IN,
                            children.size(),
                            Optional.empty(),
                            EventDetails.none()));
        }
        children.forEach((parent, parts) -> {
            int[] pieces = parts.stream()
                    .filter(items::containsKey)
                    .mapToInt(this::index)
                    .toArray();
            List<BatchItems> coded =
                    pieces.length == 0 ? List.of() : List.of(new BatchItems(REF, IndexRanges.ofIndices(pieces)));
            List<AssemblyStatement.Quantity> counted = parts.stream()
                    .filter(lots::containsKey)
                    .map(part -> lots.getOrDefault(part, ""))
                    .sorted()
                    .map(lot -> new AssemblyStatement.Quantity(lot, 1))
                    .toList();
            block(new AssembleStatement(
                    new ItemReference(REF, index(parent)),
                    new AssemblyStatement.Parts(coded, counted),
                    EventDetails.none()));
        });
    }

    private int index(String asset) {
        return items.getOrDefault(asset, -1);
    }

    private Set<String> names(Set<String> assets) {
        return assets.stream()
                .map(asset -> items.containsKey(asset) ? REF + "/" + index(asset) : lots.getOrDefault(asset, ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<String> parents(String child) {
        return children.entrySet().stream()
                .filter(one -> one.getValue().contains(child))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<String> roots() {
        Set<String> roots = new TreeSet<>(children.keySet());
        children.values().forEach(roots::removeAll);
        return roots;
    }

    private Set<String> closure(String root) {
        Set<String> all = new HashSet<>();
        List<String> open = new ArrayList<>(children.getOrDefault(root, Set.of()));
        while (!open.isEmpty()) {
            String next = open.remove(open.size() - 1);
            if (all.add(next)) {
                open.addAll(children.getOrDefault(next, Set.of()));
            }
        }
        return all;
    }

    private void block(Statement... statements) {
        String nonce = String.format("%032x", chain.size() + 1);
        SignedBatch batch = new BatchSigner(HASH, MAKER, MAKER, SecretKey.ofSeed(new byte[32]))
                .sign(nonce, 1_000, List.of(statements));
        List<byte[]> bytes = new ArrayList<>(List.of(batch.leaf()));
        bytes.addAll(batch.entries());
        bytes.add(new byte[] {0}); // in place of the block leaf, which the projection does not read
        long height = chain.size() + 1;
        chain.add(new CertifiedBlock(height, 1_000 * height, leaves, bytes, ""));
        leaves += bytes.size();
    }
}
