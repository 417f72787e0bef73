package com.jitrace.app.web.console.trace;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.attachment.AttachmentReader;
import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.part.PartRecordViewService;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.supply.specification.SpecificationComparison;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.manufacturer.PartFilesBean;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Shows the records of one item. Values that this organisation cannot open are marked as sealed. */
@Named
@RequestScoped
public class PartRecordsView {
    private static final Set<Role> READERS =
            Set.of(Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR);

    private final PartRecordViewService partRecordViewService;
    private final PartFileService partFileService;
    private final AttachmentReader attachmentReader;
    private final DisplayNameLookup displayNameLookup;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;

    @Inject
    PartRecordsView(
            PartRecordViewService partRecordViewService,
            PartFileService partFileService,
            AttachmentReader attachmentReader,
            DisplayNameLookup displayNameLookup,
            CurrentUser user,
            ConsolePageContext consolePageContext) {
        this.partRecordViewService = partRecordViewService;
        this.partFileService = partFileService;
        this.attachmentReader = attachmentReader;
        this.displayNameLookup = displayNameLookup;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    /**
     * A measured value.
     *
     * @param trouble its deviation, or ""
     */
    public record Value(String name, String text, String trouble) {}

    /**
     * A record.
     *
     * @param commitment as on the chain, 64 hex digits
     * @param certificate SHA-256, or ""
     * @param address for the download of the certificate, or ""
     */
    public record Row(
            String maker,
            String supplier,
            String entered,
            String serial,
            String lot,
            String heat,
            List<PartFilesBean.Row> drawings,
            String written,
            List<Value> values,
            String commitment,
            String certificate,
            String address,
            boolean isCertificateWithdrawn) {
        public Row {
            values = List.copyOf(values);
        }
    }

    List<Row> of(BatchRef ref, int index, Optional<PartSource> source) {
        return READERS.stream().anyMatch(user.required()::has)
                ? partRecordViewService.of(ref, index).stream()
                        .map(row -> row(row, source))
                        .toList()
                : List.of();
    }

    private Row row(PartRecordViewService.Row row, Optional<PartSource> source) {
        String author = displayNameLookup.party(row.stored().authorParty());
        String maker = source.map(PartSource::maker).orElse(author);
        String certificate = row.read().record().certificate();
        return new Row(
                maker,
                source.map(PartSource::supplier)
                        .filter(supplier -> !supplier.equals(maker))
                        .orElse(""),
                row.stored()
                        .entered()
                        .map(by -> consolePageContext.say("receiving.entered." + by))
                        .orElse(""),
                row.stored().serial(),
                row.stored().lot(),
                row.stored().heat(),
                row.drawings().stream()
                        .map(one -> new PartFilesBean.Row(
                                one.title(),
                                consolePageContext.say("part.file." + one.kind()),
                                one.sha256(),
                                address(one.sha256())))
                        .toList(),
                consolePageContext.minute(row.stored().writtenAt()),
                values(row),
                row.stored().commitment(),
                certificate,
                address(certificate),
                attachmentReader.isCertificateWithdrawn(row.stored()));
    }

    private String address(String hash) {
        return !hash.isEmpty() && partFileService.find(hash).isPresent() ? "/console/partfile?hash=" + hash : "";
    }

    private List<Value> values(PartRecordViewService.Row row) {
        List<SpecificationComparison.Deviation> deviations =
                row.comparison().map(SpecificationComparison::deviations).orElse(List.of());
        List<Value> values = new ArrayList<>();
        row.read().record().measured().values().forEach((name, value) -> {
            boolean plain = value.unit().isEmpty() || value.unit().equals("1");
            values.add(new Value(
                    name,
                    plain ? value.text() : value.text() + " " + SpecificationCharacteristic.asDrawn(value.unit()),
                    trouble(deviations, name)));
        });
        row.read()
                .sealed()
                .keySet()
                .forEach(name -> values.add(new Value(name, consolePageContext.say("trace.sealed"), "")));
        deviations.stream()
                .filter(one -> one.kind() == SpecificationComparison.Kind.MISSING)
                .filter(one -> values.stream().noneMatch(value -> value.name().equals(one.name())))
                .forEach(one -> values.add(new Value(one.name(), "", trouble(deviations, one.name()))));
        return values;
    }

    private String trouble(List<SpecificationComparison.Deviation> deviations, String name) {
        return deviations.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .map(one -> consolePageContext.say(
                        "part.fault." + one.kind().name(), SpecificationCharacteristic.asDrawn(one.expected())))
                .orElse("");
    }
}
