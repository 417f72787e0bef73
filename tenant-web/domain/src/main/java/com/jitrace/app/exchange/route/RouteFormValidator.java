package com.jitrace.app.exchange.route;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.outbound.OutboundException;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Completes the form of a route and finds its faults. */
@ApplicationScoped
class RouteFormValidator {
    static final int MINUTES_MAX = 10_080;
    private static final int NAME_CHARACTERS_MAX = 80;
    private static final int LINE_CHARACTERS_MAX = 2_000;
    private static final int LINES_CHARACTERS_MAX = 100_000;
    private static final int HOOK_SECRET_CHARACTERS_MIN = 24;

    private final OutboundGuard guard;
    private final ConnectorCaller connectorCaller;
    private final UnitOfWork unitOfWork;
    private final SiteFinder siteFinder;

    @Inject
    RouteFormValidator(
            OutboundGuard guard, ConnectorCaller connectorCaller, UnitOfWork unitOfWork, SiteFinder siteFinder) {
        this.connectorCaller = connectorCaller;
        this.guard = guard;
        this.unitOfWork = unitOfWork;
        this.siteFinder = siteFinder;
    }

    /** Stored secrets are kept only for the same server, because otherwise anybody who may edit the route could have them sent to their own. */
    IntegrationRouteForm complete(IntegrationRouteKind kind, IntegrationRouteForm form, Map<String, String> stored) {
        boolean sameServer = Stream.of("address", "sftp-address")
                .allMatch(id -> form.setting(id).equals(stored.getOrDefault(id, "")));
        Map<String, String> values = new HashMap<>(form.settings());
        for (IntegrationRouteField field : kind.fields()) {
            if (!form.setting(field.id()).isEmpty()) {
                continue;
            }
            if (field.isSecret() && sameServer) {
                values.put(field.id(), stored.getOrDefault(field.id(), ""));
            } else if (!field.choices().isEmpty()) {
                values.put(field.id(), field.choices().getFirst());
            } else if (field.id().equals("since") && kind.place() == RouteTransportKind.HTTP) {
                values.put(
                        "since",
                        stored.getOrDefault(
                                "since",
                                unitOfWork
                                        .readOnly(() -> siteFinder.dayAt(unitOfWork.now()))
                                        .toString()));
            }
        }
        return form.with(form.key(), values);
    }

    List<FieldFault> faults(IntegrationRouteKind kind, IntegrationRouteForm form) {
        List<FieldFault> faults = new ArrayList<>();
        if (form.name().isEmpty() || form.name().length() > NAME_CHARACTERS_MAX) {
            faults.add(FieldFault.of("name", "routes.form.name", NAME_CHARACTERS_MAX));
        }
        if (form.everyMinutes() < 1 || form.everyMinutes() > MINUTES_MAX) {
            faults.add(FieldFault.of("everyMinutes", "routes.form.minutes", MINUTES_MAX));
        }
        form.settings().keySet().stream()
                .filter(id ->
                        kind.fields().stream().noneMatch(field -> field.id().equals(id)))
                .forEach(id -> faults.add(FieldFault.of(id, "routes.form.unknown")));
        kind.fields()
                .forEach(field -> fault(field, form.setting(field.id()))
                        .ifPresent(why -> faults.add(new FieldFault(0, field.id(), why))));
        if (kind.place() == RouteTransportKind.SFTP
                && form.setting("sftp-password").isEmpty()
                && form.setting("sftp-private-key").isEmpty()) {
            faults.add(FieldFault.of("sftp-password", "routes.form.sftp-secret"));
        }
        if (faults.isEmpty()) {
            connectorCaller
                    .settingsFault(form)
                    .ifPresent(fault -> faults.add(FieldFault.worded("settings", fault.code(), fault::in)));
        }
        return faults;
    }

    private Optional<LocalisableMessage> fault(IntegrationRouteField field, String value) {
        if (value.isEmpty()) {
            return unless(!field.required(), "routes.form.missing");
        }
        if (value.length() > LINES_CHARACTERS_MAX) {
            return Optional.of(LocalisableMessage.of("routes.form.long", LINES_CHARACTERS_MAX));
        }
        return switch (field.input()) {
            case CHOICE ->
                unless(field.choices().contains(value), "routes.form.choice", String.join(", ", field.choices()));
            case PAIRS ->
                value.lines()
                        .filter(line -> !line.isBlank() && !isPair(field, line))
                        .findFirst()
                        .map(line -> LocalisableMessage.of("routes.form.pair", line));
            case SECRET_LINES -> Optional.empty();
            case LINE, SECRET ->
                unless(
                                value.length() <= LINE_CHARACTERS_MAX
                                        && value.chars().noneMatch(Character::isISOControl),
                                "routes.form.line",
                                LINE_CHARACTERS_MAX)
                        .or(() -> lineFault(field.id(), value));
        };
    }

    private Optional<LocalisableMessage> lineFault(String id, String value) {
        return switch (id) {
            case "address" ->
                unless(value.matches("[^?#]*"), "routes.form.query")
                        .or(() -> guard.refusal(value).map(reason -> LocalisableMessage.of(reason.textKey())));
            case "sftp-address" -> sftpFault(value);
            case "sftp-host-key" -> unless(value.matches("SHA256:[A-Za-z0-9+/]{43}"), "routes.form.host-key");
            case "hook-secret" ->
                unless(
                        value.length() >= HOOK_SECRET_CHARACTERS_MIN && value.matches("[!-~]+"),
                        "routes.form.hook-secret",
                        HOOK_SECRET_CHARACTERS_MIN);
            case "region" -> unless(AreaHierarchy.readForChain(value).isPresent(), "routes.form.region");
            case "since" -> unless(isDay(value), "routes.form.day");
            default -> Optional.empty();
        };
    }

    private Optional<LocalisableMessage> sftpFault(String typed) {
        Optional<SftpAddress> address = SftpAddress.read(typed);
        try {
            if (address.isPresent()) {
                guard.checkedAddress(address.get().host(), address.get().port());
            }
            return unless(address.isPresent(), "routes.form.sftp-address");
        } catch (OutboundException e) {
            return Optional.of(LocalisableMessage.of(e.reason().textKey()));
        }
    }

    private static boolean isPair(IntegrationRouteField field, String line) {
        String[] pair = line.split("=", 2);
        return pair.length == 2
                && !pair[0].isBlank()
                && !pair[1].isBlank()
                && (!field.id().equals("products")
                        || !SkuBundleComponent.read(pair[1]).isEmpty());
    }

    private static boolean isDay(String typed) {
        try {
            return typed.startsWith("20") && LocalDate.parse(typed).toString().equals(typed);
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static Optional<LocalisableMessage> unless(boolean right, String key, Object... arguments) {
        return right ? Optional.empty() : Optional.of(LocalisableMessage.of(key, arguments));
    }
}
