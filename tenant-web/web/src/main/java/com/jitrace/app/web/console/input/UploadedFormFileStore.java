package com.jitrace.app.web.console.input;

import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps uploaded files on this node, like the views of their forms, until a form is sent. Beyond a limit the oldest ones go. */
@ApplicationScoped
class UploadedFormFileStore {
    private static final int FILES_PER_ACCOUNT_MAX = 4;
    private static final int FILES_MAX = 500;
    private static final long BYTES_MAX = 1L << 30;
    private static final Duration KEPT_FOR = Duration.ofHours(1);

    private record Kept(String token, String account, long until, UploadedFormFile file) {}

    private final Deque<Kept> newestFirst = new ArrayDeque<>();
    private final UnitOfWork unitOfWork;

    @Inject
    UploadedFormFileStore(UnitOfWork unitOfWork) {
        this.unitOfWork = unitOfWork;
    }

    /** Returns the token with which the same account finds it. */
    synchronized String keep(UploadedFormFile file) throws IOException {
        String token = unitOfWork.newId();
        newestFirst.addFirst(
                new Kept(token, unitOfWork.user().accountId(), unitOfWork.now() + KEPT_FOR.toMillis(), file));
        newestFirst.removeIf(one -> !one.file().isUnread());
        Map<String, Integer> perAccount = new HashMap<>();
        long bytes = 0;
        int files = 0;
        for (Kept one : newestFirst) {
            bytes += one.file().getSize();
            files++;
            if (perAccount.merge(one.account(), 1, Integer::sum) > FILES_PER_ACCOUNT_MAX
                    || files > FILES_MAX
                    || bytes > BYTES_MAX
                    || one.until() < unitOfWork.now()) {
                one.file().discard();
            }
        }
        return token;
    }

    synchronized Optional<UploadedFormFile> find(String token) {
        return newestFirst.stream()
                .filter(one -> one.token().equals(token)
                        && one.account().equals(unitOfWork.user().accountId()))
                .map(Kept::file)
                .filter(UploadedFormFile::isUnread)
                .findFirst();
    }
}
