package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.SerialCipher;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adopts lists of serials in one transaction: all of them or none. The outcome's ids are the new batches. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.DISTRIBUTOR})
public class SerialAdoptionService {
    public static final int SERIALS_MAX = 100_000;

    /** The code of the fault that serials which were called random do not look so. */
    public static final String NOT_RANDOM = "serials.not-random";

    /** The code of the fault that another list has a serial. */
    public static final String TAKEN = "serials.taken";

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SerialAdoptionRights serialAdoptionRights;
    private final SerialAdoptionWriter serialAdoptionWriter;
    private final CodeLookup codeLookup;
    private final CodeBatchRepository codeBatchRepository;

    @Inject
    SerialAdoptionService(
            UnitOfWork unitOfWork,
            Databases databases,
            SerialAdoptionRights serialAdoptionRights,
            SerialAdoptionWriter serialAdoptionWriter,
            CodeLookup codeLookup,
            CodeBatchRepository codeBatchRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.serialAdoptionRights = serialAdoptionRights;
        this.serialAdoptionWriter = serialAdoptionWriter;
        this.codeLookup = codeLookup;
        this.codeBatchRepository = codeBatchRepository;
    }

    /** @param serials best in the order in which they are packed; a fault counts them from 1 */
    public SaveResult adopt(String gtin, SerialListOptions form, List<String> serials) {
        if (serials.size() > SERIALS_MAX) {
            return SaveResult.NotStored.of("", "serials.too-many", SERIALS_MAX);
        }
        try {
            SerialList list = begin(gtin, form);
            serials.forEach(serial -> list.add(list.count() + 1, serial));
            return adopt(List.of(list));
        } catch (AdoptionRefusedException e) {
            return e.outcome();
        }
    }

    /** Throws {@link AdoptionRefusedException}. */
    SerialList begin(String gtin, SerialListOptions form) {
        SerialAdoptionRights.Right right = serialAdoptionRights.of(gtin);
        Set<BatchRef> batches = Set.copyOf(databases.readOnly(right.brand(), codeBatchRepository::refs));
        return new SerialList(
                serialAdoptionRights,
                right,
                form,
                code -> batches.contains(code.ref()) && codeLookup.locate(code).isPresent());
    }

    /** @param lists of one brand */
    SaveResult adopt(List<SerialList> lists) {
        OrganisationId brand = lists.getFirst().right.brand();
        SerialCipher secret = serialAdoptionWriter.secret(brand);
        Map<SerialAdoption, SerialList> drafts = new LinkedHashMap<>();
        lists.forEach(list -> drafts.put(serialAdoptionWriter.draft(list.right, list.form, list.count()), list));
        try {
            List<Long> issues = serialAdoptionWriter.alone(
                    brand,
                    () -> drafts.entrySet().stream()
                            .map(one ->
                                    write(secret, one.getKey(), one.getValue().requireAllowed()))
                            .toList());
            return new SaveResult.Stored(
                    drafts.keySet().stream()
                            .map(SerialAdoption::ref)
                            .map(BatchRef::value)
                            .toList(),
                    lists.stream().mapToInt(SerialList::count).sum(),
                    0,
                    brand.equals(unitOfWork.user().organisation()) ? issues : List.of());
        } catch (AdoptionRefusedException e) {
            return e.outcome();
        }
    }

    private long write(SerialCipher secret, SerialAdoption adoption, SerialList list) {
        long issue = serialAdoptionWriter.write(secret, adoption, list.right, list.rows);
        if (!list.innerCodes.isEmpty()) {
            serialAdoptionWriter.writeInnerCodes(secret, adoption, list);
        }
        return issue;
    }
}
