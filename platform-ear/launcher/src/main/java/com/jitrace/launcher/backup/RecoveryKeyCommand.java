package com.jitrace.launcher.backup;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.function.Consumer;

/** {@code recovery-key}: hands the private half to the operator, and removes it from the machine when they have shown their copy. */
record RecoveryKeyCommand(RecoveryKeyStore store, InputStream input, Consumer<String> say) {
    static final String TAKE_IT =
            "Take the recovery key off this machine: save the output of \"bin/jitrace recovery-key show\""
                    + " elsewhere, and feed that copy to \"bin/jitrace recovery-key confirm\". Without it no backup can be opened";

    private static final String INPUT = "The standard input";

    void run(RecoveryKeyAction action) throws IOException {
        switch (action) {
            case SHOW -> show();
            case CONFIRM -> confirm();
            case NEW -> renew();
            case USE -> use();
        }
    }

    private void show() throws IOException {
        String id = store.current().id();
        if (Files.notExists(store.privateFile())) {
            throw new StartFailedException("The recovery key " + id
                    + " is no longer on this machine. If it is lost, make another: bin/jitrace recovery-key new");
        }
        Files.readAllLines(store.privateFile()).forEach(say);
    }

    /** The copy comes through the standard input, so that it need not be stored on this machine again. */
    private void confirm() throws IOException {
        RecoveryKey copy = RecoveryKey.read(INPUT, input);
        String id = store.current().id();
        if (!copy.publicHalf().id().equals(id)) {
            throw new StartFailedException("This is the key "
                    + copy.publicHalf().id() + ", and the backups are encrypted to " + id + ". Nothing was changed");
        }
        store.confirm(copy);
        say.accept(
                "Your copy is the recovery key " + id
                        + ". Its private half is deleted from this machine, so keep the copy safe, and apart from the backups.");
    }

    private void renew() throws IOException {
        if (Files.exists(store.privateFile())) {
            throw new StartFailedException("The present key is still here, and a new one would destroy it. " + TAKE_IT);
        }
        store.keepUntilConfirmed(RecoveryKey.generate());
        sayChange();
        say.accept(TAKE_IT + ".");
    }

    private void use() throws IOException {
        RecoveryKey other = RecoveryKey.read(INPUT, input);
        store.putAsideUnconfirmed(other)
                .ifPresent(file -> say.accept(
                        "The earlier key was never confirmed, and only it opens the backups so far." + " It is now in "
                                + file + ": take it off this machine, or delete it with those backups."));
        store.confirm(other);
        sayChange();
    }

    private void sayChange() throws IOException {
        say.accept("Backups are now encrypted to the key " + store.current().id()
                + ", and a running JiTrace makes one within a minute. Earlier backups open only with their own key.");
    }
}
