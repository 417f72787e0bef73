package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the caller's own texts behind a refusal. An obstacle names items by batch and number, which a shop cannot read from a code. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class RefusedItemInputLookupService {
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final CurrentUser user;

    @Inject
    RefusedItemInputLookupService(AccessCheckedCodeResolver accessCheckedCodeResolver, CurrentUser user) {
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.user = user;
    }

    /** For each refusal with an obstacle, the texts of {@code sent} that name its items, in their order. */
    public Map<MovementRefusal, List<String>> among(GoodsSelection.Codes sent, List<MovementRefusal> refusals) {
        if (refusals.stream().allMatch(refusal -> refusal.blocked().isEmpty())) {
            return Map.of();
        }
        Map<String, Code> read = new LinkedHashMap<>();
        Map<String, Code> codes = accessCheckedCodeResolver.read(user.required().organisation(), sent.typed());
        sent.typed().forEach(text -> Optional.ofNullable(codes.get(text)).ifPresent(code -> read.put(text, code)));
        Map<Code, IssuedItem> items =
                accessCheckedCodeResolver.locate(user.required().organisation(), read.values());
        Map<MovementRefusal, List<String>> named = new HashMap<>();
        for (MovementRefusal refusal : refusals) {
            refusal.blocked().ifPresent(obstacle -> named.put(refusal, texts(read, items, obstacle.goods())));
        }
        return named;
    }

    private static List<String> texts(Map<String, Code> read, Map<Code, IssuedItem> items, ItemRangeOrUnit goods) {
        return read.entrySet().stream()
                .filter(one -> {
                    IssuedItem item = items.get(one.getValue());
                    return item != null && goods.has(item.ref(), item.index());
                })
                .map(Map.Entry::getKey)
                .toList();
    }
}
