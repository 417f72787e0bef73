package com.jitrace.app.web.rest.alert;

import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.scananalysis.SourceNetwork;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.organisation.key.DerivedKeys;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks items as consumers do, each from a network of their own. */
public final class Consumers {
    private final TestApplication application = TestApplication.running();
    private final Set<Integer> sourceHashes = new HashSet<>();
    private final OrganisationId brand;
    private int networks;

    public Consumers(TestBrand brand) {
        this.brand = brand.organisation.id();
    }

    /** Hashes of networks are short, and two networks that share one have one voice. */
    public String network() {
        DerivedKeys keys = application
                .the(Databases.class)
                .inTransaction(brand, () -> application.the(Keyring.class).derived(brand));
        return Stream.generate(() -> "2001:db8:" + Integer.toHexString(0xd000 + ++networks) + "::1")
                .filter(address -> sourceHashes.add(SourceNetwork.of(address).hash(keys)))
                .findFirst()
                .orElseThrow();
    }

    /** As on the page: first without a place, then with each of these. Returns the last verdict. */
    public Verdict check(Batch batch, int item, String address, CheckLocation... places) {
        CheckVisitorData phone = new CheckVisitorData(address, "Mozilla/5.0 (phone)", true);
        return Stream.concat(Stream.of(CheckLocation.NONE), Stream.of(places))
                .map(place ->
                        application.the(VerdictService.class).check(Optional.empty(), batch.code(item), place, phone))
                .toList()
                .getLast();
    }

    /** Each item is checked by another consumer. */
    List<Verdict> check(Batch batch, int first, int last, CheckLocation... places) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(item -> check(batch, item, network(), places))
                .toList();
    }
}
