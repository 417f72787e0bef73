package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class MediaTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("archive_entry")
                        .withKey("archive_id", "number")
                        // The names end before their files can, which stay a day longer if nothing refers to them.
                        .deletedAfter(MediaFileRepository.UNNAMED_MAX.minusDays(1), "created_at"),
                DatabaseTable.ofOrganisation("media_file").exported(),
                DatabaseTable.ofOrganisation("media_space"),
                DatabaseTable.ofOrganisation("picture"));
    }
}
