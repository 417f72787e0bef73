package com.jitrace.app.governance.legal;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.CachedControlDatabaseValue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lets operators write the legal pages, and anybody read them. They are stored in the control database, so all web nodes and backups have them. */
@ApplicationScoped
public class LegalPageService {
    public static final int CONTENT_CHARACTERS_MAX = 50_000;

    private final Databases databases;
    private final UnitOfWork unitOfWork;
    private final SecurityLog log;
    private final CachedControlDatabaseValue<List<LegalText>> published;
    private final LegalPageRepository legalPageRepository;

    @Inject
    LegalPageService(
            Databases databases,
            UnitOfWork unitOfWork,
            SecurityLog log,
            Clock clock,
            LegalPageRepository legalPageRepository) {
        this.databases = databases;
        this.unitOfWork = unitOfWork;
        this.log = log;
        this.published = new CachedControlDatabaseValue<>(databases, clock, List.of(), legalPageRepository::all);
        this.legalPageRepository = legalPageRepository;
    }

    /** As stored now, for editing. */
    @Allowed(Role.OPERATOR)
    public List<LegalText> all() {
        return databases.readOnlyControl(legalPageRepository::all);
    }

    /** Those that exist in any language. */
    public List<LegalPageKind> kinds() {
        return published.get().stream().map(LegalText::kind).distinct().sorted().toList();
    }

    /** In this language, or else in the other one. */
    public Optional<LegalText> find(LegalPageKind kind, Language language) {
        return published.get().stream()
                .filter(text -> text.kind() == kind)
                .max(Comparator.comparing(text -> text.language().equals(language)));
    }

    /** Stores a page; a blank content removes it. Returns the faults. */
    @Allowed(Role.OPERATOR)
    public List<FieldFault> publish(LegalPageKind kind, Language language, String typed) {
        RequestOrigin.requireRecentFactor();
        String content = typed.replace("\r\n", "\n").strip();
        if (content.length() > CONTENT_CHARACTERS_MAX) {
            return List.of(FieldFault.of("content", "legal.too-long", CONTENT_CHARACTERS_MAX));
        }

        databases.inControlTransaction(() -> {
            legalPageRepository.storeOrDelete(content, kind, language, unitOfWork.now());
            return true;
        });
        published.refresh();
        log.record(unitOfWork.user(), SecurityEvent.Kind.LEGAL_PAGE, kind.id() + " " + language.tag());
        return List.of();
    }
}
