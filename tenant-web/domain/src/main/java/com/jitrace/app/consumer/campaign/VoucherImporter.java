package com.jitrace.app.consumer.campaign;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.importing.RowChange;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FieldFile.FieldRow;
import com.jitrace.app.table.FileField;
import com.jitrace.app.table.Header;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableKind;
import com.jitrace.app.table.UnreadableTable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.hibernate.Session;

/** Adds a list of vouchers to a campaign. One that is on it already, or was given, is not added again. */
@ApplicationScoped
public class VoucherImporter implements Importer {
    public static final String KIND = "vouchers";

    /** The option with the campaign's id. */
    public static final String CAMPAIGN = "campaign";

    static final int ROWS_MAX = 50_000;

    private static final Pattern FORM = Pattern.compile("[ -~]{1,100}");
    private static final Pattern SHORTENED_NUMBER = Pattern.compile("[0-9][.,][0-9]+[eE]\\+?[0-9]+");
    private static final int LOOKED_UP_MAX = 1_000;
    private static final List<FileField> FIELDS =
            List.of(FileField.of("voucher", Header.VOUCHER, Header.CODE).required());

    private final UnitOfWork unitOfWork;

    @Inject
    VoucherImporter(UnitOfWork unitOfWork) {
        this.unitOfWork = unitOfWork;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Table read(byte[] bytes, ImportOptions options) throws UnreadableTable {
        return TableKind.of(ROWS_MAX, FIELDS).read(bytes);
    }

    @Override
    public List<FileField> fields(Table table, ImportOptions options) {
        return FIELDS;
    }

    @Override
    public Writer check(FileCheck check) {
        check.askAboutStatus();
        String id = check.options().text(CAMPAIGN);
        unitOfWork.readDatabaseOf(
                unitOfWork.user().organisation(), session -> newCodes(session, check, Campaign.find(session, id)));
        return run -> unitOfWork.inOwnDatabase(session -> {
            Optional<Campaign> campaign = Campaign.lock(session, id);
            return run.whole(session, () -> store(session, FileCheck.of(check.file(), check.options()), campaign));
        });
    }

    private ListOutcome store(Session session, FileCheck check, Optional<Campaign> campaign) {
        List<String> codes = newCodes(session, check, campaign);
        if (!check.isGood()) {
            return new ListOutcome.NotStored(check.faults());
        }
        String id = campaign.orElseThrow().id();
        Sql.insert(
                session,
                "INSERT INTO voucher (code, campaign_id)",
                codes.stream().map(code -> List.of(code, id)).toList(),
                "");
        Sql.of("UPDATE campaign SET unused = unused + ? WHERE id = ?", codes.size(), id)
                .execute(session);
        return new ListOutcome.Stored(List.of(), codes.size(), 0, List.of());
    }

    private List<String> newCodes(Session session, FileCheck check, Optional<Campaign> campaign) {
        if (campaign.filter(one -> one.stateOn(TimeZones.day(unitOfWork.now(), "")) != Campaign.CampaignState.ENDED)
                .isEmpty()) {
            check.fault(FieldFault.of("", "campaign.not-open"));
            return List.of();
        }
        List<FieldRow> rows = check.wholeRows();
        Map<String, String> campaigns = campaignsOf(
                session,
                rows.stream().map(row -> Sql.ascii(row.text("voucher"))).toList());
        List<String> codes = new ArrayList<>();
        for (FieldRow row : rows) {
            String code = row.text("voucher");
            String known = campaigns.putIfAbsent(code, campaign.get().id());
            if (!FORM.matcher(code).matches() || SHORTENED_NUMBER.matcher(code).matches()) {
                check.fault(row.fault("voucher", "campaign.voucher-bad"));
            } else if (known == null) {
                codes.add(code);
            } else if (!known.equals(campaign.get().id())) {
                check.fault(row.fault("voucher", "campaign.voucher-elsewhere"));
            }
            check.row(row.line(), known == null, RowChange.of(code));
        }
        return codes;
    }

    private static Map<String, String> campaignsOf(Session session, List<String> codes) {
        Map<String, String> campaigns = new HashMap<>();
        for (int from = 0; from < codes.size(); from += LOOKED_UP_MAX) {
            Sql.of(
                            "SELECT code, campaign_id FROM voucher WHERE code IN (?)",
                            codes.subList(from, Math.min(codes.size(), from + LOOKED_UP_MAX)))
                    .list(session, row -> Map.entry(row.getString(1), row.getString(2)))
                    .forEach(row -> campaigns.put(row.getKey(), row.getValue()));
        }
        return campaigns;
    }
}
