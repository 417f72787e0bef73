package com.jitrace.app.web.rest.quality;

import com.jitrace.app.supply.quality.Complaint;
import com.jitrace.app.supply.quality.ComplaintAssignment;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "How a notice is followed up. A text that is not given is empty.")
public record ComplaintDetails(
        @Schema(description = "Who complained") String customer,

        @Schema(description = "The id of the owner's account")
        String owner,

        String ownerName,
        String team,
        @Schema(description = "Like 2027-01-31") String due,
        CorrectiveMeasureFields measures,
        @Schema(description = "Goods that were added later") List<AddedNoticeGoods> added,

        @Schema(description = "Download each at /partfiles/{sha256}")
        List<ComplaintFile> files) {

    public record AddedNoticeGoods(
            String of,
            int items,
            @Schema(description = "The person's name") String by,
            @Schema(description = "Milliseconds since 1970") long at) {}

    public record ComplaintFile(String sha256, String name, boolean forSuppliers) {}

    static ComplaintDetails of(Complaint complaint) {
        ComplaintAssignment assignment = complaint.assignment();
        return new ComplaintDetails(
                assignment.customer(),
                assignment.ownerId(),
                assignment.ownerName(),
                assignment.team(),
                assignment.dueText(),
                CorrectiveMeasureFields.of(complaint.measures()),
                complaint.additions().stream()
                        .map(one -> new AddedNoticeGoods(one.about(), one.items(), one.addedByName(), one.addedAt()))
                        .toList(),
                complaint.ownFiles().stream()
                        .map(file -> new ComplaintFile(file.hash(), file.name(), file.forSuppliers()))
                        .toList());
    }
}
