package com.jitrace.app.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.packing.CasePackingService;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.gate.GateSettingsInput;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.part.CaseLabelService;
import com.jitrace.app.supply.part.CodeAllotmentService;
import com.jitrace.app.supply.part.PartPackingService;
import com.jitrace.app.supply.part.PartsBoxLabel;
import com.jitrace.app.supply.part.SpecificationService;
import com.jitrace.app.supply.part.SupplierCodeOrderService;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.receiving.GateScanService;
import com.jitrace.app.supply.receiving.ReceivingGateService;
import com.jitrace.app.supply.registration.PartRegistrationService;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.supply.specification.SpecificationText;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.ChainGateway;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** A manufacturer, its supplier, and the codes that the supplier drew for seals of 2.45 to 2.55 mm. */
public final class TestWorks {
    public static final String GOOD = "2.50";
    public static final String THICK = "2.61";
    public static final Optional<PlaceInput> PLACE = PlaceInput.read("DE-BW", "");

    public final TestApplication application = TestApplication.running();
    public final TestOrganisation maker = TestOrganisation.brand(application, "Brakes");
    public final TestOrganisation supplier = TestOrganisation.partner(application, "Seals", maker);
    public final PartyId makerParty = maker.party(maker);
    public final PartyId supplierParty = supplier.party(maker);
    public final ProductId seal = maker.product("Seal");
    public final BatchRef ref;
    private final List<String> codes;

    public TestWorks(int seals) {
        this(seals, "*");
    }

    /** @param area where the supplier may work */
    public TestWorks(int seals, String area) {
        List<SpecificationCharacteristic> wanted = ((SpecificationText.Read)
                        SpecificationText.read("thickness; 2,50; -0,05; +0,05; mm; confidential"))
                .characteristics();
        admin(
                SpecificationService.class,
                specificationService ->
                        specificationService.specify(seal, TracingMode.LOT, new Specification(wanted, List.of())));
        long now = application.clock().millis();
        admin(
                AuthorisationService.class,
                authorisationService -> authorisationService.authorise(
                        supplierParty,
                        new AuthorisationService.Scope(
                                Set.of(
                                        AuthorisableAct.COMMISSION,
                                        AuthorisableAct.PACK,
                                        AuthorisableAct.SHIP,
                                        AuthorisableAct.RECEIVE),
                                Set.of(seal.value()),
                                Set.of(area),
                                now,
                                now + Duration.ofDays(300).toMillis())));
        application.settle();
        admin(
                CodeAllotmentService.class,
                codeAllotmentService -> codeAllotmentService.grant(supplierParty, seal, seals));
        ref = ((SupplierCodeOrderService.Drawn) supplier(
                        SupplierCodeOrderService.class,
                        supplierCodeOrderService -> supplierCodeOrderService.draw(supplierParty, seal, seals)))
                .ref();
        application.settle();
        codes = codes(ref.value(), seals);
    }

    public <U, T> T admin(Class<U> useCase, Function<U, T> work) {
        return as(Role.BRAND_ADMIN, useCase, work);
    }

    public <U, T> T clerk(Class<U> useCase, Function<U, T> work) {
        return as(Role.CLERK, useCase, work);
    }

    public <U, T> T as(Role role, Class<U> useCase, Function<U, T> work) {
        return maker.as(role, () -> work.apply(application.the(useCase)));
    }

    public <U, T> T supplier(Class<U> useCase, Function<U, T> work) {
        return supplier.as(Role.SUPPLIER, () -> work.apply(application.the(useCase)));
    }

    public <T> T read(Supplier<T> work) {
        return application.the(Databases.class).inTransaction(maker.id(), work);
    }

    public List<String> codes(String batch, int count) {
        return TestCodes.first(batch, count).stream().map(Code::value).toList();
    }

    public String code(int index) {
        return codes.get(index);
    }

    public static MeasuredValues thickness(String value) {
        return new MeasuredValues(Map.of("thickness", new MeasuredValues.Value(value, "mm")));
    }

    public void register(int first, int last, String lot, String thickness) {
        PartRegistrationService.Outcome outcome = supplier(
                PartRegistrationService.class,
                partRegistrationService -> partRegistrationService.register(
                        new PartRegistrationService.Made(
                                code(first), last - first + 1, "", lot, "", thickness(thickness)),
                        PLACE,
                        true));
        assertThat(outcome).isInstanceOf(PartRegistrationService.Registered.class);
    }

    /** Returns the numbers on the labels. */
    public List<String> pack(int first, int last, int each) {
        settle();
        CasePackingService.Outcome packed = supplier(
                PartPackingService.class,
                partPackingService -> partPackingService.pack(new GoodsSelection.Range(ref, first, last), each, PLACE));
        assertThat(packed).isInstanceOf(CasePackingService.Packed.class);
        settle();
        return supplier(CaseLabelService.class, CaseLabelService::cases).stream()
                .map(PartsBoxLabel::number)
                .toList();
    }

    public void ship(int first, int last) {
        settle();
        recorded(supplier(
                MovementService.class,
                movementService -> movementService.record(
                        new ShipGoodsCommand(new GoodsSelection.Range(ref, first, last), makerParty, PLACE))));
    }

    public void recorded(RecordingResult recorded) {
        assertThat(recorded).isInstanceOf(RecordingResult.Waiting.class);
        settle();
    }

    /** Lets the chain decide; it must refuse nothing of either side. */
    public void settle() {
        application.settleAndPublish();
        for (TestOrganisation side : List.of(maker, supplier)) {
            List<String> refused = TestSessions.inTransaction(
                    side.id(), Sql.of("SELECT CONCAT(detail, statements) FROM outbox WHERE state = 'REFUSED'")::texts);
            assertThat(refused).isEmpty();
        }
    }

    public String gate(SamplingPlan sampling) {
        return ((ReceivingGateService.Opened) admin(
                        ReceivingGateService.class,
                        receivingGateService -> receivingGateService.open(
                                new GateSettingsInput("Dock", "DE-BW", "", Set.of(seal), sampling))))
                .gate();
    }

    /** @param thickness "" = not measured */
    public static GateScanInput request(String seen, String thickness, GateScanInput.Offline offline) {
        return new GateScanInput(
                Optional.empty(),
                seen,
                Optional.empty(),
                Optional.of(thickness).filter(value -> !value.isEmpty()).map(TestWorks::thickness),
                offline);
    }

    /** The answer in words, like "QUARANTINE [ON_HOLD]" or "MEASURE". */
    public String scan(String gate, GateScanInput scan) {
        return clerk(GateScanService.class, gateScanService -> gateScanService.scan(gate, List.of(scan)))
                                .getFirst()
                        instanceof GateScanService.Decided decided
                ? (decided.scan().decision() + " " + decided.scan().reasons()).replace(" []", "")
                : "MEASURE";
    }

    public String scan(String gate, String seen) {
        return scan(gate, GateScanInput.of(seen));
    }

    public String measure(String gate, int index, String thickness) {
        return scan(gate, request(code(index), thickness, GateScanInput.Offline.NOTHING));
    }

    /** The party that has the seal in stock by the chain's own state; "" while it is on its way. */
    public PartyId holder(int index) {
        CanonicalJson item = application
                .the(ChainGateway.class)
                .state("item/" + ref + "/" + index)
                .item()
                .orElseThrow()
                .value()
                .orElseThrow();
        CanonicalJson outer = item.optionalText("u")
                .flatMap(unit -> application
                        .the(ChainGateway.class)
                        .state("unit." + unit)
                        .value())
                .orElse(item);
        return new PartyId(outer.optionalText("to").isPresent() ? "" : outer.text("c"));
    }
}
